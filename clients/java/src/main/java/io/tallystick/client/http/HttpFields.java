package io.tallystick.client.http;

import java.util.Locale;
import java.util.Set;

/** Checks the names and values of a request's header fields (RFC 9110, 5.1 and 5.5). */
public final class HttpFields {
  private static final String NAME_SYMBOLS = "!#$%&'*+-.^_`|~";
  private static final char DELETE = 0x7f;
  private static final char LATIN_1_MAX = 0xff;

  /** These frame a message or manage its connection. */
  private static final Set<String> OF_CONNECTION =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  private HttpFields() {}

  public static boolean isName(String name) {
    for (int at = 0; at < name.length(); at++) {
      char next = name.charAt(at);
      if (next >= DELETE || !(Character.isLetterOrDigit(next) || NAME_SYMBOLS.indexOf(next) >= 0)) {
        return false;
      }
    }
    return !name.isEmpty();
  }

  public static boolean isValue(String value) {
    for (int at = 0; at < value.length(); at++) {
      char next = value.charAt(at);
      if ((next < ' ' && next != '\t') || next == DELETE || next > LATIN_1_MAX) {
        return false;
      }
    }
    return true;
  }

  /** Whether only the HTTP library may set the field. */
  public static boolean isOfConnection(String name) {
    return OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT));
  }
}

package io.tallystick.program.console;

import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.PublicId;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The address of a page, such as {@code files/ALPHA%2F1?rejects.page=2}.
 *
 * @param page the name of a {@link ConsolePage}
 * @param id of the one thing that it shows; empty for its list
 * @param parameters the state of its tables, and the text of a search
 */
public record Address(String page, String id, Map<String, String> parameters) {
  public Address {
    parameters = Map.copyOf(parameters);
  }

  /** Parses an address from a link. */
  public static Address parse(String encoded) {
    String[] parts = encoded.split("\\?", 2);
    String[] path = parts[0].split("/", 2);
    Map<String, String> parameters = new HashMap<>();
    if (parts.length == 2) {
      for (String pair : parts[1].split("&", -1)) {
        String[] sides = pair.split("=", 2);
        if (sides.length == 2) {
          parameters.put(decode(sides[0]), decode(sides[1]));
        }
      }
    }
    String id = path.length == 2 ? decode(path[1].replace("+", "%2B")) : "";
    return new Address(path[0], id, parameters);
  }

  /** The link to one thing of a page. */
  public static String of(String page, Object id) {
    return page + '/' + encode(id.toString());
  }

  /** The link to a page with one parameter. */
  public static String of(String page, String parameter, String value) {
    return page + '?' + parameter + '=' + encode(value);
  }

  /** The link to a transfer in the ledger's console. */
  public static String of(PublicId transfer) {
    return "ledger:transfer/" + transfer.toReference();
  }

  /** A parameter's value; empty if it is missing. */
  public String parameter(String name) {
    return parameters.getOrDefault(name, "").strip();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw ProgramError.ADDRESS_MALFORMED.error("The address has an invalid % escape.", e);
    }
  }
}

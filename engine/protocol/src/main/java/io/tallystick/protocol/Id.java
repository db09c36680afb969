package io.tallystick.protocol;

import io.tallystick.base.Digests;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A 128-bit id of an account or transfer, and the forms in which people write it.
 *
 * <ul>
 *   <li>Only digits: a <b>number</b>, 0 … 2^128-1 (0 and 2^128-1 are refused later, by the ledger).
 *   <li>8-4-4-4-12 hex digits: a <b>UUID</b>, its 128 bits read as a number.
 *   <li>{@code 0x} and 32 hex digits: an <b>internal id</b>, taken as it is in every scope.
 *   <li>A letter of any script or a digit, then letters, digits and {@code . _ : / -}, at most 64
 *       bytes in UTF-8: a <b>name</b>, standing for the first 128 bits (big-endian) of SHA-256 over
 *       {@code tallystick:}, the scope, {@code :} and the name in Unicode NFC.
 *   <li>{@code @scope/…} and {@code @/…}: any of number, UUID and name in another scope or the
 *       operator's; only as a <b>reference</b> to what exists.
 * </ul>
 *
 * <p>A scope is a participant's code, {@code [A-Za-z0-9-]{1,32}}; the operator's is empty. In the
 * operator's scope numbers and UUIDs are taken as they are; in a participant's they enter the hash
 * as decimal numbers (but for 0 and 2^128-1, which no scope can use), so that no participant can
 * use up or probe another's ids.
 */
public record Id(long high, long low) {
  /** Maximum length of a name, in UTF-8 bytes and so also in characters. */
  public static final int NAME_CHARS_MAX = 64;

  /** Maximum length of a scope, in characters. */
  public static final int SCOPE_CHARS_MAX = 32;

  /** The operator's scope. */
  public static final String OPERATOR = "";

  public enum Form {
    NUMBER,
    UUID,
    INTERNAL,
    NAME,
    REFERENCE
  }

  public static final Id ZERO = new Id(0, 0);

  private static final Id INT_MAX = new Id(-1, -1);
  private static final int TEXT_CHARS_MAX = 1 + SCOPE_CHARS_MAX + 1 + NAME_CHARS_MAX;

  public static boolean isWellFormed(String text) {
    return formOrNull(text) != null;
  }

  /** The normal form of a text, Unicode NFC, which stands for the same id. */
  public static String composed(String text) {
    return NameText.composed(text);
  }

  /**
   * Whether the first release accepts this name: an ASCII letter followed by ASCII. Other names
   * require a newer format version of the entries and batches that contain them.
   */
  public static boolean isEarlyName(String name) {
    return isLetter(name.charAt(0)) && nameBytes(name) == name.length();
  }

  /** Whether a text is ASCII, so that it has one byte per character and a single Unicode form. */
  public static boolean isAscii(String text) {
    return NameText.isAscii(text);
  }

  /** Length of a name in UTF-8 bytes. */
  public static int nameBytes(String name) {
    return NameText.bytes(name);
  }

  public static boolean isNumberOrUuid(String text) {
    return (!text.isEmpty() && allDigits(text)) || HexText.uuid(text) != null;
  }

  public static boolean isName(String text) {
    return formOrNull(text) == Form.NAME;
  }

  /**
   * The form of a text.
   *
   * @throws io.tallystick.base.TallystickException {@code id_malformed} (INVALID)
   */
  public static Form form(String text) {
    Form form = formOrNull(text);
    if (form == null) {
      throw malformed(
          text,
          "a number, a UUID, a name (a letter or digit, then letters, digits and . _ : / -, at"
              + " most 64 bytes), 0x and 32 hex digits, or @scope/name");
    }
    return form;
  }

  /**
   * Parses the id of something that exists; accepts every form.
   *
   * @param scope the caller's scope, {@link #OPERATOR} or a participant's code
   */
  public static Id parse(String text, String scope) {
    Id internal = HexText.internal(text);
    if (internal != null) {
      return internal;
    }
    Form form = form(text);
    if (form != Form.REFERENCE) {
      return ofForm(form, text, scope);
    }
    int slash = text.indexOf('/');
    String other = text.substring(1, slash);
    String rest = text.substring(slash + 1);
    return ofForm(form(rest), rest, other);
  }

  /**
   * Parses the id of something new. A reference to another scope is refused with {@code
   * id_reference} (INVALID). An {@linkplain Form#INTERNAL internal id} is accepted; the caller must
   * return {@code id_not_in_scope} unless it exists.
   */
  public static Id parseNew(String text, String scope) {
    Id uuid = HexText.uuid(text);
    if (uuid != null) {
      return uuid.numberIn(scope);
    }
    Form form = form(text);
    if (form == Form.REFERENCE) {
      throw ProtocolError.ID_REFERENCE.field(
          "id",
          text,
          "@scope/name can only refer to something that exists; it is not valid as a new id");
    }
    return ofForm(form, text, scope);
  }

  public static Id ofName(String scope, String name) {
    String hashed = "tallystick:" + scope + ":" + NameText.composed(name);
    byte[] hash = Digests.sha256().digest(hashed.getBytes(StandardCharsets.UTF_8));
    return new Id(bigEndian(hash, 0), bigEndian(hash, 8));
  }

  /** {@code 0x} and 32 lower-case hex digits, the form shown for ids without a name. */
  public String toHex() {
    return "0x" + HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }

  public String toDecimal() {
    if (high == 0 && low >= 0) {
      return Long.toString(low);
    }
    return DecimalText.format(high, low);
  }

  /**
   * The form in responses for ids without a name: decimal below 2^64, otherwise {@link #toHex()},
   * which has the same meaning in every scope.
   */
  public String toText() {
    return high == 0 ? Long.toUnsignedString(low) : toHex();
  }

  /** 8-4-4-4-12 lower-case hex digits. */
  public String toUuid() {
    return new java.util.UUID(high, low).toString();
  }

  /** Same as {@link #toHex()}. */
  @Override
  public String toString() {
    return toHex();
  }

  private static Id ofForm(Form form, String text, String scope) {
    return switch (form) {
      case NUMBER -> number(text).numberIn(scope);
      case UUID -> HexText.uuid(text).numberIn(scope);
      case INTERNAL -> HexText.internal(text);
      case NAME -> ofName(scope, text);
      case REFERENCE -> throw malformed(text, "a reference cannot contain another reference");
    };
  }

  /** The id that this number stands for in a scope. */
  public Id numberIn(String scope) {
    if (scope.isEmpty() || equals(ZERO) || equals(INT_MAX)) {
      return this;
    }
    return ofName(scope, toDecimal());
  }

  private static Id number(String text) {
    if (text.length() < 19) {
      // Fast path for digits: bulk requests contain two such accounts per transfer.
      long value = 0;
      for (int i = 0; i < text.length(); i++) {
        value = value * 10 + (text.charAt(i) - '0');
      }
      return new Id(0, value);
    }
    return DecimalText.parse(text)
        .orElseThrow(() -> malformed(text, "a number of at most 128 bits"));
  }

  private static Form formOrNull(String text) {
    int length = text.length();
    if (length == 0 || length > TEXT_CHARS_MAX) {
      return null;
    }
    char first = text.charAt(0);
    if (first == '@') {
      return isReference(text) ? Form.REFERENCE : null;
    }
    if (HexText.uuid(text) != null) {
      return Form.UUID;
    }
    if (HexText.internal(text) != null) {
      return Form.INTERNAL;
    }
    if (allDigits(text)) {
      return Form.NUMBER;
    }
    return NameText.isName(NameText.composed(text)) ? Form.NAME : null;
  }

  private static boolean isReference(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || slash > 1 + SCOPE_CHARS_MAX) {
      return false;
    }
    for (int i = 1; i < slash; i++) {
      char c = text.charAt(i);
      if (!isLetter(c) && !isDigit(c) && c != '-') {
        return false;
      }
    }
    Form rest = formOrNull(text.substring(slash + 1));
    return rest == Form.NAME || rest == Form.NUMBER || rest == Form.UUID;
  }

  private static boolean allDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!isDigit(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isLetter(char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static long bigEndian(byte[] bytes, int at) {
    return Long.reverseBytes(LittleEndian.getLong(bytes, at));
  }

  private static TallystickException malformed(String text, String rule) {
    return ProtocolError.ID_MALFORMED.field("id", text, rule);
  }
}

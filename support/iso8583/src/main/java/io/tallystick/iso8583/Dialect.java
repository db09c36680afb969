package io.tallystick.iso8583;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a link writes its messages, such as {@code bitmap=binary numbers=bcd text=ebcdic}. It is
 * always configured, never detected. Immutable.
 */
public final class Dialect {
  /** ASCII with hexadecimal bitmaps, after a length of two binary bytes. */
  public static final Dialect DEFAULT = parse("");

  private final String words;
  private final Characters text;
  private final Encoding bitmap;
  private final Encoding binary;
  private final Encoding numbers;
  private final Encoding variableNumbers;
  private final Encoding currency;
  private final LengthPrefix length;
  private final byte[] header;
  private final int networkId;
  private final int step;
  private final Set<Integer> binaryElements;

  private Dialect(Map<DialectSetting, String> given) {
    words = DialectSetting.print(given);
    text = characters(DialectSetting.TEXT.in(given));
    bitmap = DialectSetting.BITMAP.in(given).equals("binary") ? Packed.BINARY : text;
    binary = DialectSetting.BYTES.in(given).equals("binary") ? Packed.BINARY : text;
    boolean isBcd = DialectSetting.NUMBERS.in(given).equals("bcd");
    numbers = isBcd ? Packed.PADDED_LEFT : characters(DialectSetting.NUMBERS.in(given));
    variableNumbers = isBcd ? padded(DialectSetting.PAD.in(given)) : numbers;
    currency = DialectSetting.CURRENCY.in(given).equals("text") ? text : numbers;
    length = LengthPrefix.valueOf(DialectSetting.LENGTH.in(given).toUpperCase(Locale.ROOT));
    header = HexFormat.of().parseHex(DialectSetting.HEADER.in(given));
    networkId = Integer.parseInt(DialectSetting.NETWORK_ID.in(given));
    step = Integer.parseInt(DialectSetting.STEP.in(given));
    binaryElements =
        Arrays.stream(DialectSetting.BINARY.in(given).split("\\+", -1))
            .filter(number -> !number.isEmpty())
            .map(Integer::valueOf)
            .collect(Collectors.toUnmodifiableSet());
    if (step == networkId || binaryElements.contains(step) || binaryElements.contains(networkId)) {
      throw new IllegalArgumentException(
          "network_id=%d, step=%d and binary= must name different elements"
              .formatted(networkId, step));
    }
  }

  /**
   * Reads settings that are separated by spaces or commas. An empty text is the default dialect.
   *
   * @throws IllegalArgumentException with the wrong word and its remedy
   */
  public static Dialect parse(String text) {
    return new Dialect(DialectSetting.parse(text));
  }

  private static Characters characters(String name) {
    return name.equals("ebcdic") ? Characters.EBCDIC : Characters.ASCII;
  }

  private static Packed padded(String side) {
    return switch (side) {
      case "right" -> Packed.PADDED_RIGHT;
      case "right-f" -> Packed.PADDED_RIGHT_F;
      default -> Packed.PADDED_LEFT;
    };
  }

  /**
   * Turns an element's canonical number into its number on the wire, and back: 63 and the dialect's
   * element for the network id trade places.
   */
  public int renumbered(int element) {
    if (element == networkId) {
      return Elements.NETWORK_ID;
    }
    return element == Elements.NETWORK_ID ? networkId : element;
  }

  /** Whether a canonical element has lost its place to the network id. Such data is dropped. */
  boolean displaces(int element) {
    return element == networkId && networkId != Elements.NETWORK_ID;
  }

  /** The element in which an issuer gets the step of a message, and echoes it. */
  public int stepElement() {
    return step;
  }

  /** Whether an element that arrived in another dialect can be written without a loss. */
  boolean carries(int element, byte[] value, Dialect source) {
    return !displaces(element)
        && value.length <= Elements.lengthMax(element)
        && binaryElements.contains(element) == source.binaryElements.contains(element)
        && encoding(element).carries(value, Elements.signLength(element));
  }

  /** The size of an element on the wire, with its length. */
  int bytes(int element, byte[] value) {
    int sign = Elements.signLength(element);
    return numbers.bytes(Elements.prefixDigits(element))
        + sign
        + encoding(element).bytes(value.length - sign);
  }

  /** The encoding of an element, after its sign if it has one. */
  Encoding encoding(int element) {
    return switch (Elements.content(element)) {
      case BITMAP -> bitmap;
      case DIGITS, SIGNED, TRACK -> Elements.prefixDigits(element) > 0 ? variableNumbers : numbers;
      case CURRENCY -> currency;
      case TEXT -> binaryElements.contains(element) ? binary : text;
      case BINARY -> binary;
    };
  }

  /** The encoding of variable elements' lengths. */
  Encoding numbers() {
    return numbers;
  }

  Characters text() {
    return text;
  }

  LengthPrefix length() {
    return length;
  }

  int headerBytes() {
    return header.length;
  }

  void writeHeader(byte[] frame) {
    System.arraycopy(header, 0, frame, length.bytes(), header.length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Dialect dialect && words.equals(dialect.words);
  }

  @Override
  public int hashCode() {
    return words.hashCode();
  }

  /** The settings that differ from their defaults, as {@link #parse} reads them. */
  @Override
  public String toString() {
    return words;
  }
}

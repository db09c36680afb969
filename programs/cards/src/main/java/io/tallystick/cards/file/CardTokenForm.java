package io.tallystick.cards.file;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The form of a card's token, {@code tok:FIRST:HMAC:LAST}. */
public final class CardTokenForm {
  /** Number of leading digits in a token for short card numbers. */
  public static final int FIRST_DIGITS = 6;

  /** The same for numbers with at least {@link #LONG_CARD_DIGITS} digits. */
  public static final int FIRST_DIGITS_OF_LONG = 8;

  /** Minimum length of a card number with {@link #FIRST_DIGITS_OF_LONG} leading digits. */
  public static final int LONG_CARD_DIGITS = 16;

  /** Hex digits of the HMAC: its first 128 bits. */
  public static final int HMAC_DIGITS = 32;

  /** Number of trailing digits in a token. */
  public static final int LAST_DIGITS = 4;

  private static final String PREFIX = "tok:";

  private CardTokenForm() {}

  /** Composes a token. */
  public static String write(String first, String hmac, String last) {
    return PREFIX + first + ':' + hmac + ':' + last;
  }

  /** Parses a token. */
  public static Optional<SealedCard> read(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    return Optional.ofNullable(read(bytes, 0, bytes.length));
  }

  /** Parses a field with a token; null if it is not a token. */
  static SealedCard read(byte[] bytes, int from, int to) {
    int firstDigits = to - from - PREFIX.length() - HMAC_DIGITS - LAST_DIGITS - 2;
    if (firstDigits != FIRST_DIGITS && firstDigits != FIRST_DIGITS_OF_LONG) {
      return null;
    }
    String token = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    int hmac = PREFIX.length() + firstDigits + 1;
    int last = hmac + HMAC_DIGITS + 1;
    boolean formed =
        token.startsWith(PREFIX)
            && token.charAt(hmac - 1) == ':'
            && token.charAt(last - 1) == ':'
            && isOf(token, PREFIX.length(), hmac - 1, "0123456789")
            && isOf(token, hmac, last - 1, "0123456789abcdef")
            && isOf(token, last, token.length(), "0123456789");
    return formed ? new SealedCard(token, "", token.substring(PREFIX.length(), hmac - 1)) : null;
  }

  private static boolean isOf(String text, int from, int to, String characters) {
    for (int at = from; at < to; at++) {
      if (characters.indexOf(text.charAt(at)) < 0) {
        return false;
      }
    }
    return true;
  }
}

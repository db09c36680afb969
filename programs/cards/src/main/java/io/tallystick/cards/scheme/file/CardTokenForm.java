package io.tallystick.cards.scheme.file;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  private static final Pattern FORM =
      Pattern.compile(PREFIX + "([0-9]{6}|[0-9]{8}):[0-9a-f]{32}:[0-9]{4}");

  private CardTokenForm() {}

  /** Composes a token. */
  public static String write(String first, String hmac, String last) {
    return PREFIX + first + ':' + hmac + ':' + last;
  }

  /** Parses a token. */
  public static Optional<SealedCard> read(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(new SealedCard(text, "", parts.group(1)))
        : Optional.empty();
  }

  /** Whether some digits contain what may be the number behind a token. */
  public static boolean mayOccurIn(String token, String digits) {
    String[] parts = token.split(":", -1);
    return parts.length == 4
        && digits.contains(parts[1])
        && Pattern.compile(parts[1] + "[0-9]{2,9}" + parts[3]).matcher(digits).find();
  }
}

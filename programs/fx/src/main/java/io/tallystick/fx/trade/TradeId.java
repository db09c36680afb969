package io.tallystick.fx.trade;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;

/**
 * Identifies one side of a trade by its bank and that bank's id. Both become part of names on the
 * ledger, which have at most 64 characters.
 */
public record TradeId(String bank, String id) {
  /** Code of a malformed trade id or bank. */
  public static final String MALFORMED = "trade_id_malformed";

  private static final int BANK_CHARS_MAX = 11;
  private static final int ID_CHARS_MAX = 32;

  public TradeId {
    requireBank(bank, "party");
    if (!isName(id, ID_CHARS_MAX, "._:-")) {
      throw malformed(id, "trade_id", "up to 32 of A-Z a-z 0-9 . _ : -");
    }
  }

  /** Fails with {@code trade_id_malformed} unless the text is a valid bank name. */
  public static void requireBank(String bank, String field) {
    if (!isName(bank, BANK_CHARS_MAX, "._-")) {
      throw malformed(bank, field, "up to 11 of A-Z a-z 0-9 . _ -");
    }
  }

  /** Reads {@code BANK/ID}. */
  public static TradeId parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0) {
      throw TallystickException.field(
          ErrorKind.INVALID,
          MALFORMED,
          "trade_id",
          text,
          TallystickException.NO_ROW,
          "a bank, a slash and the bank's own id: BANK/ID");
    }
    return new TradeId(text.substring(0, slash), text.substring(slash + 1));
  }

  /** A regular expression would take a fifth of the time in which a snapshot is read. */
  private static boolean isName(String text, int charsMax, String signs) {
    boolean isName =
        !text.isEmpty() && text.length() <= charsMax && isLetterOrDigit(text.charAt(0));
    for (int at = 1; isName && at < text.length(); at++) {
      isName = isLetterOrDigit(text.charAt(at)) || signs.indexOf(text.charAt(at)) >= 0;
    }
    return isName;
  }

  private static boolean isLetterOrDigit(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  }

  private static TallystickException malformed(String value, String field, String rule) {
    return TallystickException.field(
        ErrorKind.INVALID, MALFORMED, field, value, TallystickException.NO_ROW, rule);
  }

  @Override
  public String toString() {
    return bank + "/" + id;
  }
}

package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.protocol.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Identifies one side of a trade by its bank and that bank's id. Both become part of names on the
 * ledger, which have at most 64 characters.
 */
public record TradeId(String bank, String id) {

  private static final int BANK_CHARS_MAX = 11;
  private static final int ID_CHARS_MAX = 32;
  private static final String ID_SIGNS = "._:-";
  private static final String HASHED = "ref-";

  public TradeId {
    requireBank(bank, "party");
    if (!isName(id, ID_CHARS_MAX, ID_SIGNS)) {
      throw malformed(
          id, "trade_id", "up to 32 of A-Z a-z 0-9 . _ : -, beginning with a letter or digit");
    }
  }

  /** Fails with {@code trade_id_malformed} unless the text is a valid bank name. */
  public static void requireBank(String bank, String field) {
    if (!isName(bank, BANK_CHARS_MAX, "._-")) {
      throw malformed(bank, field, "up to 11 of A-Z a-z 0-9 . _ -");
    }
  }

  /**
   * The id of a bank's reference: the reference itself if it is a valid id, else 112 bits of its
   * hash.
   */
  public static TradeId ofReference(String bank, String reference) {
    return new TradeId(
        bank,
        isName(reference, ID_CHARS_MAX, ID_SIGNS)
            ? reference
            : HASHED + hash(reference, ID_CHARS_MAX - HASHED.length()));
  }

  /** The first hex digits of a text's SHA-256. */
  static String hash(String text, int digits) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of()
        .formatHex(Sha256.of(bytes, 0, bytes.length).toBytes())
        .substring(0, digits);
  }

  /** Reads a {@linkplain Trade#label label}, whose reference need not be a valid id. */
  public static TradeId ofLabel(String text) {
    int slash = text.indexOf('/');
    return slash < 0 || slash == text.length() - 1
        ? parse(text)
        : ofReference(text.substring(0, slash), text.substring(slash + 1));
  }

  /** Reads {@code BANK/ID}. */
  public static TradeId parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0) {
      throw TradeError.TRADE_ID_MALFORMED.field(
          "trade_id", text, "a bank, a slash and the bank's own id: BANK/ID");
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
    return TradeError.TRADE_ID_MALFORMED.field(field, value, rule);
  }

  @Override
  public String toString() {
    return bank + "/" + id;
  }
}

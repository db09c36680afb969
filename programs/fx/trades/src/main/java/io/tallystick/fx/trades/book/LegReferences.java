package io.tallystick.fx.trades.book;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;

/** References of the trades and changes that have none of their own. Part of stored ids. */
public final class LegReferences {
  private static final int DIGEST_DIGITS = 8;

  /** Leaves room for the suffix of a reference. */
  private static final int EXEC_ID_CHARS_MAX = 48;

  private static final int HASH_DIGITS = 32;

  private static final String FAR = "/far";
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyMMdd");

  private LegReferences() {}

  /** The far leg of a swap whose near leg has the reference of its trade capture report. */
  public static String far(String reference) {
    return reference + FAR;
  }

  static boolean isFar(String reference) {
    return reference.endsWith(FAR);
  }

  /**
   * Such as {@code E4711-3fa22e88}. Fills and legs may share an ExecID, and venues use it again on
   * later days, so the reference covers the terms.
   */
  public static String fill(String execId, String secondaryExecId, Trade trade) {
    Execution fill =
        new Execution(Execution.Kind.EXEC_ID, MatchKey.of(trade), execId + '\t' + secondaryExecId);
    return fitting(execId) + '-' + fill.digest().substring(0, DIGEST_DIGITS);
  }

  /**
   * Such as {@code C7-261110-buy}. It follows from the ExecID and the trade date, by which a later
   * change may name the correction.
   */
  public static String correction(String execId, LocalDate tradeDate, Side side) {
    return fitting(execId) + '-' + DAY.format(tradeDate) + (side == Side.BUY ? "-buy" : "-sell");
  }

  /**
   * @param earlier number of the venue's other corrections that have the same {@link #correction}
   */
  static String furtherCorrection(String reference, int earlier) {
    return earlier == 0 ? reference : reference + '.' + (earlier + 1);
  }

  /** One bust may end several trades. */
  static String bust(String execId, TradeId firstVersion) {
    return fitting(execId) + "-bust-" + TradeId.hash(firstVersion.toString(), DIGEST_DIGITS);
  }

  /** Any ExecID has to fit into a reference. */
  public static String fitting(String execId) {
    return execId.length() > EXEC_ID_CHARS_MAX ? TradeId.hash(execId, HASH_DIGITS) : execId;
  }
}

package io.tallystick.fx.trades.book;

/**
 * A fill, correction or bust as its report states it, whether or not the desk can capture it. A
 * swap has two.
 *
 * @param venue empty unless it is a drop copy
 * @param execId of a drop copy, or else the reference of the message; empty if it has none
 * @param secondaryExecId and the following: empty if the report does not state them
 */
public record ReportedLeg(
    String bank,
    String venue,
    Action action,
    String execId,
    String secondaryExecId,
    String pair,
    String quantity,
    String rate,
    String valueDate) {
  private static final int CHARS_MAX = 64;
  private static final int TERM_CHARS_MAX = 24;

  public ReportedLeg {
    execId = printable(execId, CHARS_MAX);
    secondaryExecId = printable(secondaryExecId, CHARS_MAX);
    pair = printable(pair, TERM_CHARS_MAX);
    quantity = printable(quantity, TERM_CHARS_MAX);
    rate = printable(rate, TERM_CHARS_MAX);
    valueDate = printable(valueDate, TERM_CHARS_MAX);
  }

  /** A venue's text has to fit into a note, whose delimiter is the bar. */
  static String printable(String text, int charsMax) {
    char[] chars = text.substring(0, Math.min(text.length(), charsMax)).toCharArray();
    for (int at = 0; at < chars.length; at++) {
      chars[at] = chars[at] < ' ' || chars[at] > '~' || chars[at] == '|' ? '?' : chars[at];
    }
    return new String(chars);
  }

  /**
   * Fills may share an ExecID, so a later report of its venue has to repeat all that this one
   * states.
   */
  public boolean isRestatedBy(ReportedLeg later) {
    return !execId.isEmpty()
        && execId.equals(later.execId)
        && bank.equals(later.bank)
        && action == later.action
        && isKept(secondaryExecId, later.secondaryExecId)
        && isKept(pair, later.pair)
        && isKept(quantity, later.quantity)
        && isKept(rate, later.rate)
        && isKept(valueDate, later.valueDate);
  }

  private static boolean isKept(String stated, String later) {
    return stated.isEmpty() || stated.equals(later);
  }

  public boolean isBust() {
    return action == Action.CANCEL;
  }

  public boolean isDropCopy() {
    return !venue.isEmpty();
  }

  /** Its action in the words of its route. */
  public String kind() {
    return switch (action) {
      case NEW, DUPLICATE -> isDropCopy() ? "fill" : "message";
      case AMEND -> isDropCopy() ? "correction" : "amendment";
      case CANCEL -> isDropCopy() ? "bust" : "cancellation";
    };
  }

  /** Such as {@code EURUSD 1000000 at 1.1 for 20261112}. */
  public String terms() {
    return (pair
            + ' '
            + quantity
            + (rate.isEmpty() ? "" : " at " + rate)
            + (valueDate.isEmpty() ? "" : " for " + valueDate))
        .strip();
  }
}

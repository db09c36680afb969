package io.tallystick.fx.trades.book;

/**
 * A refusal that a person has to follow up: of a drop copy, whose venue gets no answer, or of any
 * row or message at a bank's own desk.
 *
 * @param id the same for each copy of the report
 * @param named the ExecID or reference that a change names; otherwise empty
 * @param details its side, dealt currency, counterparty and trade date, in words
 * @param reason the code of the refusal and its text
 */
public record RefusedReport(
    String id, ReportedLeg leg, String named, String details, String reason) {
  private static final int ID_DIGITS = 16;
  private static final int NAMED_CHARS_MAX = 64;
  private static final int DETAILS_CHARS_MAX = 150;
  private static final int REASON_CHARS_MAX = 400;

  public RefusedReport {
    named = ReportedLeg.printable(named, NAMED_CHARS_MAX);
    details = ReportedLeg.printable(details, DETAILS_CHARS_MAX);
    reason = ReportedLeg.printable(reason, REASON_CHARS_MAX);
  }

  /**
   * @param identity further fields of the report that tell it from others
   */
  public static RefusedReport of(
      ReportedLeg leg, String identity, String named, String details, String reason) {
    String all =
        String.join(
            "\n",
            leg.bank(),
            leg.venue(),
            leg.kind(),
            leg.execId(),
            leg.secondaryExecId(),
            leg.terms(),
            named,
            identity);
    return new RefusedReport(TradeId.hash(all, ID_DIGITS), leg, named, details, reason);
  }

  /** All that it states of the trade; empty if nothing. */
  public String terms() {
    return leg.terms() + (leg.terms().isEmpty() || details.isEmpty() ? "" : ", ") + details;
  }

  /** Such as {@code bust E9 of E7 that VENUE reported for A}. */
  public String subject() {
    if (!leg.isDropCopy()) {
      return leg.kind()
          + (leg.execId().isEmpty() ? "" : ' ' + leg.execId())
          + (named.isEmpty() ? "" : " of " + named)
          + (leg.bank().isEmpty() ? "" : " from " + leg.bank());
    }
    return "%s %s%s that %s reported for %s"
        .formatted(
            leg.kind(),
            leg.execId().isEmpty() ? "without an ExecID" : leg.execId(),
            named.isEmpty() ? "" : " of " + named,
            leg.venue(),
            leg.bank());
  }
}

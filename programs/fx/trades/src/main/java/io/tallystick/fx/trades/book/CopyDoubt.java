package io.tallystick.fx.trades.book;

import java.util.Optional;

/**
 * Why a report may be a copy of a trade with equal terms, although no id proves it. Such a report
 * is refused: capturing a copy would settle a deal twice, and merging two deals would lose one.
 */
enum CopyDoubt {
  REPORT_IS_FLAGGED(
      "it is flagged as resent and has the terms of %s, and no id tells the two apart: if it is another trade, send it again without the flag"),
  TRADE_WAS_FLAGGED(
      "%s was flagged as resent and has these terms, and no id tells the two apart: if this is another trade, capture it from a file"),
  TRADE_CAME_IN_FILE(
      "it arrives after an outage, and has the terms of %s, which came from a file: if it is another trade, capture it from a file too"),
  TRADE_HAS_NO_DEAL_ID(
      "it has the terms of %s, which was captured without a TradeID: if it is another trade, give it an ExecID or capture it from a file"),
  SWAP_AND_ITS_LEGS(
      "it has the terms of %s, and only one of the two reports a whole swap: have the venue send either swaps or their legs"),
  NO_SHARED_EXEC_ID(
      "it has the terms of %s, and only one of the two has an ExecID: state the fill's ExecID in both, or capture another trade from a file");

  private final String remedy;

  CopyDoubt(String remedy) {
    this.remedy = remedy;
  }

  String remedy(Trade known) {
    return remedy.formatted(known.label());
  }

  /**
   * Compares a report with a trade of equal terms. The first rule that applies decides.
   *
   * @return empty if they are two trades
   */
  static Optional<CopyDoubt> between(Trade stated, Delivery delivery, Trade known) {
    // A swap and its legs may each have ids of their own, and the legs need not be marked.
    if (delivery.isVenueOf(known.origin().report())
        && stated.isDropCopy()
        && known.isDropCopy()
        && stated.hasForm(VenueReport.Form.SWAP) != known.hasForm(VenueReport.Form.SWAP)) {
      return Optional.of(SWAP_AND_ITS_LEGS);
    }
    if (stated.references().hasOtherUti(known.references())) {
      return Optional.empty();
    }
    // A correction may have an ExecID of its own, and be replayed under that of the original.
    if (stated.isReplay() && known.replaces().isPresent()) {
      return Optional.of(REPORT_IS_FLAGGED);
    }
    if (stated.venueIds().contradict(known.venueIds())) {
      return Optional.empty();
    }
    // A replay has a new reference, and may arrive before its original or on another session.
    if (stated.isReplay() || known.isReplay()) {
      return Optional.of(stated.isResent() ? REPORT_IS_FLAGGED : TRADE_WAS_FLAGGED);
    }
    // The bank may have put the trade into a file while its session was down.
    if (stated.isResent() && known.origin().report().isEmpty()) {
      return Optional.of(REPORT_IS_FLAGGED);
    }
    if (delivery.isLate() && known.origin().report().isEmpty()) {
      return Optional.of(TRADE_CAME_IN_FILE);
    }
    if (!delivery.isVenueOf(known.origin().report())) {
      return Optional.empty();
    }
    // A retransmission keeps its reference, so it is suspect only if an ExecID is incomplete.
    boolean hasExecId = !stated.execId().isEmpty() || !known.execId().isEmpty();
    if (hasExecId && (stated.isResent() || known.isResent())) {
      return Optional.of(stated.isResent() ? REPORT_IS_FLAGGED : TRADE_WAS_FLAGGED);
    }
    // The report's only id is one that the trade was stored without.
    if (delivery.hasOnlyDealId() && known.venueIds().dealId().isEmpty()) {
      return Optional.of(TRADE_HAS_NO_DEAL_ID);
    }
    // A venue may report one fill both as a drop copy and as a trade capture report.
    return stated.isDropCopy() || known.isDropCopy()
        ? Optional.of(NO_SHARED_EXEC_ID)
        : Optional.empty();
  }
}

package io.tallystick.fx.trades.book;

import java.util.Optional;

/**
 * A message that the desk has applied, by which later messages can name its trade.
 *
 * @param id follows from the message's reference; references and trades share one range of ids
 * @param trade the version of the trade that it concerns
 * @param source see {@link TradeMessage#source}
 * @param report empty unless it came by FIX; its note keeps the venue, the session and the number
 */
public record TradeReference(
    TradeId id, Action action, TradeId trade, String source, Optional<VenueReport> report) {

  /** The message that captured a trade. */
  static TradeReference of(Trade trade) {
    Action action = trade.replaces().isPresent() ? Action.AMEND : Action.NEW;
    return new TradeReference(
        trade.id(), action, trade.id(), trade.origin().source(), trade.origin().report());
  }

  /** Its place among the bank's messages with this reference. */
  int number() {
    return report.map(VenueReport::number).orElse(1);
  }

  /**
   * Whether a later message under this reference states the same terms.
   *
   * @param known the trade that this reference names
   */
  public boolean isRestatedBy(Trade stated, Trade known) {
    return action != Action.CANCEL && MatchKey.areEqual(known, stated);
  }
}

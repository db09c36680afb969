package io.tallystick.fx.trades.book;

import java.util.Optional;

/**
 * How a trade came to the desk. Each text is empty if it does not apply.
 *
 * @param reference the bank's own reference, if the trade's id is its hash
 * @param replaces id of the same bank's trade that this one replaces
 * @param source of a replacement: see {@link TradeMessage#source}
 * @param report empty for trades from files, and for those of releases that stored no venue
 * @param system as decided when a bank's own desk captured the first version of its side
 */
public record Origin(
    String reference,
    String replaces,
    String source,
    Optional<VenueReport> report,
    SettlementSystem system) {
  /** A new trade from a file, whose id is the bank's reference. */
  public static final Origin NONE = new Origin("", "", "", Optional.empty(), SettlementSystem.HERE);

  static Origin of(
      TradeId id, String reference, String replaces, String source, Optional<VenueReport> report) {
    return new Origin(
        id.id().equals(reference) ? "" : reference,
        replaces,
        source,
        report,
        SettlementSystem.HERE);
  }

  Origin settledIn(SettlementSystem other) {
    return new Origin(reference, replaces, source, report, other);
  }
}

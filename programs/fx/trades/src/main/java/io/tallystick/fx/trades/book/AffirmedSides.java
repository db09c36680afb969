package io.tallystick.fx.trades.book;

import java.util.Optional;

/**
 * The sides that two people have captured in a counterparty's name, because it has confirmed by
 * telephone. A bank's own desk ties that counterparty's own messages to them. Pure.
 */
public final class AffirmedSides {
  private static final String PREFIX = "affirmed-";
  private static final int DIGITS = 16;

  private AffirmedSides() {}

  /**
   * The counterparty's side of our trade.
   *
   * @param number among the affirmed sides with the same terms, from 1
   */
  public static Trade side(Trade ours, int number) {
    TradeId id = new TradeId(ours.counterparty(), prefix(MatchKey.of(ours).mirrored()) + number);
    return new Trade(id, ours.party(), ours.side().mirrored(), ours.terms(), References.NONE);
  }

  /** Part of stored ids: it must not change between releases. */
  private static String prefix(MatchKey key) {
    String terms =
        String.join(
            " ",
            key.side().name(),
            key.pair().base(),
            key.pair().quote(),
            Long.toString(key.baseAmount()),
            Long.toString(key.quoteAmount()),
            key.tradeDate().toString(),
            key.valueDate().toString());
    return PREFIX + TradeId.hash(terms, DIGITS) + '-';
  }

  /**
   * The counterparty's message that agrees with what we last stated of a matched trade.
   *
   * @param wanted our latest terms; empty if we have cancelled the trade
   */
  public static TradeMessage agreement(TradeView theirs, Optional<Trade> wanted) {
    String bank = theirs.trade().party();
    String reference =
        PREFIX + TradeId.hash(theirs.id() + " " + theirs.change().requests(), DIGITS);
    if (wanted.isEmpty()) {
      return TradeMessage.cancellation(bank, reference, theirs.trade().reference());
    }
    Trade ours = wanted.get();
    Trade stated =
        new Trade(
            new TradeId(bank, reference),
            ours.party(),
            ours.side().mirrored(),
            ours.terms(),
            References.NONE);
    return TradeMessage.of(Action.AMEND, reference, theirs.trade().reference(), stated);
  }

  /** Records that the counterparty has confirmed a side again, so that no message is awaited. */
  public static TradeReference reissued(TradeId confirmation, TradeId side) {
    TradeId id = new TradeId(side.bank(), "reissued-" + TradeId.hash(confirmation.id(), DIGITS));
    return new TradeReference(id, Action.DUPLICATE, side, "", Optional.empty());
  }

  /** Whether a side or a reference stems from an affirmation. */
  public static boolean isAffirmed(TradeId id) {
    return id.id().startsWith(PREFIX);
  }
}

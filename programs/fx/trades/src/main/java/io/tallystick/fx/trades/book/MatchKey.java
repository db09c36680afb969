package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.currency.CurrencyPair;
import java.time.LocalDate;

/**
 * The fields that both sides of a trade have to agree on. The rate follows from the amounts, and
 * references only select among the candidates. The orientation of the pair does not matter: buying
 * EUR/USD is selling USD/EUR.
 */
public record MatchKey(
    String party,
    String counterparty,
    Side side,
    CurrencyPair pair,
    long baseAmount,
    long quoteAmount,
    LocalDate tradeDate,
    LocalDate valueDate) {

  /** The normalised key, with the pair in alphabetical order. */
  public static MatchKey of(Trade trade) {
    MatchKey key = asWritten(trade);
    return key.pair.base().compareTo(key.pair.quote()) < 0 ? key : key.inverted();
  }

  /** Whether two trades are the two sides of one exchange. */
  public static boolean areMirrored(Trade one, Trade other) {
    return of(one).mirrored().equals(of(other));
  }

  /** Whether they also match without an operator: their UTIs do not contradict each other. */
  public static boolean canMatch(Trade one, Trade other) {
    return areMirrored(one, other) && !one.references().hasOtherUti(other.references());
  }

  /** Whether two trades of a bank state the same exchange. */
  public static boolean areEqual(Trade one, Trade other) {
    return of(one).equals(of(other));
  }

  /** The key with the pair as captured. */
  static MatchKey asWritten(Trade trade) {
    Terms terms = trade.terms();
    return new MatchKey(
        trade.party(),
        trade.counterparty(),
        trade.side(),
        terms.pair(),
        terms.baseAmount(),
        terms.quoteAmount(),
        terms.tradeDate(),
        terms.valueDate());
  }

  /** The same exchange with the inverse pair. */
  MatchKey inverted() {
    return new MatchKey(
        party,
        counterparty,
        side.mirrored(),
        pair.inverse(),
        quoteAmount,
        baseAmount,
        tradeDate,
        valueDate);
  }

  /** A key that all trades of a bank share. */
  static MatchKey anyOf(String party) {
    return new MatchKey(party, "", Side.BUY, null, 0, 0, LocalDate.EPOCH, LocalDate.EPOCH);
  }

  MatchKey withoutAmounts() {
    return new MatchKey(party, counterparty, side, pair, 0, 0, tradeDate, valueDate);
  }

  /** The key of the counterparty's side. */
  public MatchKey mirrored() {
    return new MatchKey(
        counterparty, party, side.mirrored(), pair, baseAmount, quoteAmount, tradeDate, valueDate);
  }
}

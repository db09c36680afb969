package io.tallystick.fx.trades.book;

/** What a bank receives and what it pays in a trade. Amounts are in minor units. */
public record Legs(
    String receivedCurrency, long receivedAmount, String paidCurrency, long paidAmount) {
  static Legs of(Trade trade) {
    return new Legs(
        trade.receivedCurrency(), trade.receivedAmount(), trade.paidCurrency(), trade.paidAmount());
  }
}

package io.tallystick.fx.trade;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;

/** One side of a trade, as captured by its party. */
public record Trade(
    TradeId id, String counterparty, Side side, Terms terms, References references) {
  /** Code of a trade between a bank and itself. */
  public static final String COUNTERPARTY_IS_PARTY = "counterparty_is_party";

  public Trade {
    TradeId.requireBank(counterparty, "counterparty");
    if (counterparty.equals(id.bank())) {
      throw TallystickException.field(
          ErrorKind.UNPROCESSABLE,
          COUNTERPARTY_IS_PARTY,
          "counterparty",
          counterparty,
          TallystickException.NO_ROW,
          "the other bank of the trade");
    }
  }

  /** The bank that captured it. */
  public String party() {
    return id.bank();
  }

  /** The currency that the party pays. */
  public String paidCurrency() {
    return side == Side.BUY ? terms.pair().quote() : terms.pair().base();
  }

  /** Minor units that the party pays. */
  public long paidAmount() {
    return side == Side.BUY ? terms.quoteAmount() : terms.baseAmount();
  }

  /** The currency that the party receives. */
  public String receivedCurrency() {
    return terms.pair().other(paidCurrency());
  }

  /** Minor units that the party receives. */
  public long receivedAmount() {
    return side == Side.BUY ? terms.baseAmount() : terms.quoteAmount();
  }
}

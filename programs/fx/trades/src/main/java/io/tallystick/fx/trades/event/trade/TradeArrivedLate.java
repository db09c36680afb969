package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/**
 * Follows the capture of a trade that settles only once it is {@linkplain TradesAdmitted admitted}.
 */
public record TradeArrivedLate(TradeId trade) implements Event {
  private static final Ids IDS = new Ids();

  public static TradeArrivedLate of(TransferRow row) {
    return new TradeArrivedLate(TradeId.parse(row.note()));
  }

  Posting posting(int attempt) {
    return Posting.of(IDS.attempt("late/" + trade, attempt), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.LATE_TRADE;
  }

  @Override
  public String note() {
    return trade.toString();
  }

  @Override
  public String text() {
    return "Trade " + trade + " arrived after its cut-off, and requires admission.";
  }
}

package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/** A trade's claim of a UTI. The UTI is part of the id, and the note names the trade. */
public record UtiClaimed(TradeId trade) implements Event {
  private static final Ids IDS = new Ids();

  public static UtiClaimed of(TransferRow row) {
    return new UtiClaimed(TradeId.parse(row.note()));
  }

  /** The attempt also rises when the holder ends without settling, and for a swap's second leg. */
  Posting posting(String uti, int attempt) {
    return Posting.of(
            IDS.of("uti/" + trade.bank() + '/' + attempt + '/' + uti), code(), Accounts.none())
        .with(note());
  }

  @Override
  public int code() {
    return Code.UTI;
  }

  @Override
  public String note() {
    return trade.toString();
  }

  @Override
  public String text() {
    return "Trade " + trade + " claims its UTI.";
  }
}

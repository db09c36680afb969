package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;

/**
 * A trade's claim of an execution that was reported over FIX.
 *
 * @param digest identifies the execution
 * @param earlier number of the bank's trades that have claimed it before
 */
public record ExecutionClaimed(TradeId trade, String digest, int earlier) implements Event {
  private static final Ids IDS = new Ids();

  public static ExecutionClaimed of(TransferRow row) {
    String[] words = row.note().split(" ");
    return new ExecutionClaimed(TradeId.parse(words[0]), words[1], Integer.parseInt(words[2]));
  }

  /** The id of the first attempt. */
  public static Id id(String digest, int earlier) {
    return id(digest, earlier, 0);
  }

  private static Id id(String digest, int earlier, int attempt) {
    return IDS.attempt("execution/" + digest + '/' + earlier, attempt);
  }

  Posting posting(int attempt) {
    return Posting.of(id(digest, earlier, attempt), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.EXECUTION;
  }

  @Override
  public String note() {
    return trade + " " + digest + ' ' + earlier;
  }

  @Override
  public String text() {
    return "Trade " + trade + " claims the execution that its venue reported.";
  }
}

package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/**
 * A request to cancel or replace a matched pair, as {@code A/1 B/9 2}.
 *
 * @param first the side whose bank comes first in the alphabet, so that both banks use one id
 * @param number among the requests of both banks on the pair, from 1
 */
public record ChangeRequested(TradeId first, TradeId second, int number) implements Event {
  private static final Ids IDS = new Ids();

  static ChangeRequested on(TradeId one, TradeId other, int number) {
    return one.bank().compareTo(other.bank()) < 0
        ? new ChangeRequested(one, other, number)
        : new ChangeRequested(other, one, number);
  }

  public static ChangeRequested of(TransferRow row) {
    String[] words = row.note().split(" ");
    return new ChangeRequested(
        TradeId.parse(words[0]), TradeId.parse(words[1]), Integer.parseInt(words[2]));
  }

  Posting posting(int attempt) {
    return Posting.of(IDS.attempt("request/" + note(), attempt), code(), Accounts.none())
        .with(note());
  }

  @Override
  public int code() {
    return Code.REQUEST;
  }

  @Override
  public String note() {
    return first + " " + second + ' ' + number;
  }

  @Override
  public String text() {
    return "Request %d to cancel or amend the matched trades %s and %s."
        .formatted(number, first, second);
  }
}

package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.time.LocalDate;

/** A close debits a member's balance with its loss shares. */
public record ShareCollected(LocalDate dueOn) implements Event {
  private static final String PREFIX = "loss share due ";

  static ShareCollected of(TransferRow row) {
    return new ShareCollected(LocalDate.parse(row.note().substring(PREFIX.length())));
  }

  @Override
  public int code() {
    return Code.LOSS_SHARE;
  }

  @Override
  public String note() {
    return PREFIX + dueOn;
  }

  @Override
  public String text() {
    return "Collects the loss share that is due on " + dueOn + '.';
  }
}

package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;

/** A defaulter's long balance returns to a member that has shared its loss. */
public record LossRecovered(String defaulter) implements Event {
  private static final String PREFIX = "recovered from ";

  static LossRecovered of(TransferRow row) {
    return new LossRecovered(row.note().substring(PREFIX.length()));
  }

  @Override
  public int code() {
    return Code.RECOVERY;
  }

  @Override
  public String note() {
    return PREFIX + defaulter;
  }

  @Override
  public String text() {
    return "Returns money from " + defaulter + " to a member that shared its loss.";
  }
}

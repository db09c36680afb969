package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;

/** One of the two legs of a cover. Both have the note of its order. */
public record CoverPaid(CoverOrdered order) implements Event {
  public static CoverPaid of(TransferRow row) {
    return new CoverPaid(CoverOrdered.parse(row.note()));
  }

  @Override
  public int code() {
    return Code.COVER;
  }

  @Override
  public String note() {
    return order.note();
  }

  @Override
  public String text() {
    return order.text();
  }
}

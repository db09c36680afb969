package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;

/** A member's share makes good a part of a defaulter's position. It is collected later. */
public record ShareAllocated(String member, String defaulter) implements Event {
  static final String PREFIX = "share of ";
  private static final String FROM = " in the loss from ";

  static ShareAllocated of(TransferRow row) {
    String[] banks = row.note().substring(PREFIX.length()).split(FROM);
    return new ShareAllocated(banks[0], banks[1]);
  }

  @Override
  public int code() {
    return Code.LOSS_SHARE;
  }

  @Override
  public String note() {
    return PREFIX + member + FROM + defaulter;
  }

  @Override
  public String text() {
    return member + " bears this share of the loss from " + defaulter + '.';
  }
}

package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;

/**
 * The number of the next order on a bank, which distinguishes it from an equal one that has ended.
 */
public record OrdersCounted(String bank, int next) implements Event {
  static final String WORD = "orders";

  static OrdersCounted parse(String[] words) {
    return new OrdersCounted(words[1], Integer.parseInt(words[2]));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return WORD + ' ' + bank + ' ' + next;
  }

  @Override
  public String text() {
    return "The next order on %s is number %d.".formatted(bank, next);
  }
}

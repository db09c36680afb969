package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import java.time.LocalDate;

/**
 * The loss shares that a member has to pay on a date.
 *
 * @param amount minor units; 0 once they are collected
 */
public record SharesDue(Position position, long amount) implements Event {
  static final String WORD = "due";

  static SharesDue parse(String[] words) {
    return new SharesDue(
        new Position(words[1], words[2], LocalDate.parse(words[3])), Long.parseLong(words[4]));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return WORD
        + ' '
        + position.member()
        + ' '
        + position.currency()
        + ' '
        + position.valueDate()
        + ' '
        + amount;
  }

  @Override
  public String text() {
    return "%s owes %d minor units of %s in loss shares on %s."
        .formatted(position.member(), amount, position.currency(), position.valueDate());
  }
}

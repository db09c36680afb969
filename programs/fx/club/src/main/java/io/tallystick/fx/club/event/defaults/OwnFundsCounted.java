package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import java.time.Instant;

/**
 * The time up to which the members' own funds in a short currency are counted.
 *
 * @param atNs nanoseconds since 1970; 0 once the shortage has ended
 */
public record OwnFundsCounted(String currency, long atNs) implements Event {
  static final String WORD = "counted";

  static OwnFundsCounted parse(String[] words) {
    return new OwnFundsCounted(words[1], Long.parseLong(words[2]));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return WORD + ' ' + currency + ' ' + atNs;
  }

  @Override
  public String text() {
    return atNs == 0
        ? "The shortage of " + currency + " has ended."
        : "The members' own funds in %s are counted up to %s."
            .formatted(currency, Instant.EPOCH.plusNanos(atNs));
  }
}

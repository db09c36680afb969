package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import java.time.LocalDate;

/** The close of a value date has run, and a short bank keeps the date open. */
public record DateHeld(LocalDate valueDate) implements Event {
  static final String WORD = "held";

  static DateHeld parse(String[] words) {
    return new DateHeld(LocalDate.parse(words[1]));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return WORD + ' ' + valueDate;
  }

  @Override
  public String text() {
    return "A short bank keeps value date " + valueDate + " open after its close.";
  }
}

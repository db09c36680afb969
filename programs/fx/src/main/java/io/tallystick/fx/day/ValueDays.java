package io.tallystick.fx.day;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.history.History;
import io.tallystick.fx.history.Retries;
import io.tallystick.fx.history.StepResult;
import io.tallystick.fx.history.Steps;
import io.tallystick.fx.ledger.TurnNote;
import io.tallystick.fx.trade.booking.Admission;
import java.time.LocalDate;
import java.util.List;

/** Opens and closes value dates. Each change is a step on the ledger. */
public final class ValueDays {
  private final History history;
  private final Steps steps;

  public ValueDays(History history, Steps steps) {
    this.history = history;
    this.steps = steps;
  }

  /** Opens a value date for settlement; does nothing if it is open. */
  public void open(LocalDate valueDate, LocalDate today) {
    if (valueDate.isAfter(today)) {
      throw refused("value_date_in_future", valueDate, "it is " + today + ": wait for that day");
    }
    Retries retries = new Retries("opening of a value date");
    while (!history.turns().open().contains(valueDate)) {
      if (isClosed(valueDate)) {
        throw Admission.closed(valueDate);
      }
      take(TurnNote.Kind.OPEN, valueDate, retries);
    }
  }

  public boolean isClosed(LocalDate valueDate) {
    return history.turns().closed().contains(valueDate);
  }

  /** Fails with {@code value_date_not_open} unless the value date is open. */
  void requireOpen(LocalDate valueDate) {
    if (!history.turns().open().contains(valueDate)) {
      throw refused("value_date_not_open", valueDate, "only an open value date can be closed");
    }
  }

  void close(LocalDate valueDate) {
    Retries retries = new Retries("close of a value date");
    while (!isClosed(valueDate)) {
      take(TurnNote.Kind.CLOSE, valueDate, retries);
    }
  }

  private void take(TurnNote.Kind kind, LocalDate valueDate, Retries retries) {
    StepResult result = steps.take(new TurnNote(kind, valueDate.toString()), List.of());
    if (result.kind() != StepResult.Kind.DONE) {
      retries.after(result);
    }
  }

  private static TallystickException refused(String code, LocalDate valueDate, String rule) {
    return TallystickException.field(
        ErrorKind.UNPROCESSABLE,
        code,
        "value_date",
        valueDate.toString(),
        TallystickException.NO_ROW,
        rule);
  }
}

package io.tallystick.fx.club.day;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.history.Steps.Step;
import io.tallystick.fx.trades.history.Turns;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Opens and closes value dates. Each change is a step on the ledger. */
public final class ValueDays {
  private final Turns turns;
  private final Steps steps;

  public ValueDays(Turns turns, Steps steps) {
    this.turns = turns;
    this.steps = steps;
  }

  /** Opens a value date for settlement; does nothing if it is open. */
  public void open(LocalDate valueDate, LocalDate today) {
    if (valueDate.isAfter(today)) {
      throw refused(
          DeskError.VALUE_DATE_IN_FUTURE, valueDate, "it is " + today + ": wait for that day");
    }
    steps.take(
        "opening of a value date",
        attempt -> {
          if (isClosed(valueDate)) {
            throw Admission.closed(valueDate);
          }
          return turns.open().contains(valueDate)
              ? Optional.empty()
              : step(Turn.Kind.OPEN, valueDate);
        });
  }

  public boolean isClosed(LocalDate valueDate) {
    return turns.closed().contains(valueDate);
  }

  /** Fails with {@code value_date_not_open} unless the value date is open. */
  void requireOpen(LocalDate valueDate) {
    if (!turns.open().contains(valueDate)) {
      throw refused(
          DeskError.VALUE_DATE_NOT_OPEN, valueDate, "only an open value date can be closed");
    }
  }

  void close(LocalDate valueDate) {
    steps.take(
        "close of a value date",
        attempt -> isClosed(valueDate) ? Optional.empty() : step(Turn.Kind.CLOSE, valueDate));
  }

  private static Optional<Step> step(Turn.Kind kind, LocalDate valueDate) {
    return Optional.of(new Step(kind, valueDate.toString(), List.of()));
  }

  private static TallystickException refused(ErrorCode code, LocalDate valueDate, String rule) {
    return code.field("value_date", valueDate.toString(), rule);
  }
}

package io.tallystick.fx.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.history.Turns;
import io.tallystick.fx.trade.CaptureChecks;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeBook;
import io.tallystick.fx.trade.booking.Arrival;
import io.tallystick.fx.trade.booking.CapturePolicy;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;

/** A club takes trades until their cut-offs, and none for a closed value date. */
record ClubCapture(CaptureChecks checks) implements CapturePolicy {
  @Override
  public boolean check(Trade trade, Arrival arrival, TradeBook book) {
    Optional<TallystickException> late = checks.missedCutOff(trade.terms(), arrival.moment());
    if (late.isPresent() && !arrival.followsRecovery()) {
      throw late.get();
    }
    return late.isPresent();
  }

  @Override
  public Set<LocalDate> refusedDates(Turns turns) {
    return turns.closed();
  }
}

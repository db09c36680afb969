package io.tallystick.fx.club.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.booking.Arrival;
import io.tallystick.fx.trades.booking.CapturePolicy;
import io.tallystick.fx.trades.history.Turns;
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

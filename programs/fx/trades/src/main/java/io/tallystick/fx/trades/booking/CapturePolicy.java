package io.tallystick.fx.trades.booking;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.history.Turns;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/** The rules for new trades in which the kinds of desk differ. */
public interface CapturePolicy {
  /**
   * Refuses a well-formed trade that this kind of desk does not take.
   *
   * @return whether the trade is late, so that two people have to admit it
   */
  boolean check(Trade trade, Arrival arrival, TradeBook book);

  /** Rows that are linked with a new trade or a change, so that neither is booked alone. */
  default List<Posting> records(TradeMessage message, TradeId side) {
    return List.of();
  }

  /** The value dates that take no new trades. Their trades take no places either. */
  Set<LocalDate> refusedDates(Turns turns);

  /** Adjusts the banks' shares of the limit on open trades. */
  default TradeRoom shares(TradeRoom room) {
    return room;
  }
}

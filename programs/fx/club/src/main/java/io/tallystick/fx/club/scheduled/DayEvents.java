package io.tallystick.fx.club.scheduled;

import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.program.event.standing.DefaultOrder;
import java.nio.file.Path;
import java.time.LocalDate;

/** Receives what the scheduled day does. */
public interface DayEvents extends PayOutLog {
  void opened(LocalDate valueDate);

  void closed(DayClose close);

  void reported(LocalDate valueDate, Path page);

  /** A close has withdrawn an earlier pay-out that was not booked. */
  void withdrawn(PayOut payOut);

  /** Part of a long balance is not paid out, because the next settlement day needs it. */
  void keptBack(LocalDate valueDate, Payable balance);

  /** An approved order on a bank in default has taken effect. */
  void carriedOut(DefaultOrder order);

  /**
   * Something needs an operator. Each alarm is raised once, and again after a restart or new
   * tables.
   *
   * @param code stable, in snake_case
   */
  void alarm(String code, String message);
}

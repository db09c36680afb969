package io.tallystick.fx.day;

import io.tallystick.fx.desk.DayClose;
import io.tallystick.fx.desk.money.Payment;
import java.nio.file.Path;
import java.time.LocalDate;

/** Receives what the scheduled day does. */
public interface DayEvents {
  void opened(LocalDate valueDate);

  void closed(DayClose close);

  void reported(LocalDate valueDate, Path page);

  void ordered(Payment payment, Path file);

  void awaitsApproval(Payment payment);

  /**
   * Something needs an operator. Each alarm is raised once, and again after a restart or new
   * tables.
   *
   * @param code stable, in snake_case
   */
  void alarm(String code, String message);
}

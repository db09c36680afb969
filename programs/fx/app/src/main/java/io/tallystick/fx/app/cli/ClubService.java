package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.report.BankReports;
import io.tallystick.fx.club.report.WaitingView;
import io.tallystick.fx.club.scheduled.ScheduledDay;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.calendar.Cooldown;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** A club's part of a round of {@code serve}. */
final class ClubService implements Runnable {
  /** The checks of a waiting order read the whole book. */
  private static final Duration BETWEEN_PAY_OUTS = Duration.ofSeconds(5);

  private final ClubDesk desk;
  private final ScheduledDay day;
  private final Supplier<Instant> filesRead;
  private final SettlementLog runs;
  private final RoundParts parts;
  private final WaitingView waiting;
  private final BankReports reports;
  private final Cooldown afterPayOuts = new Cooldown(BETWEEN_PAY_OUTS);

  /**
   * @param filesRead when the latest round began that left no complete file of trades
   */
  ClubService(
      ClubDesk desk,
      ScheduledDay day,
      Supplier<Instant> filesRead,
      Path folder,
      SettlementLog runs,
      RoundParts parts) {
    this.desk = desk;
    this.day = day;
    this.filesRead = filesRead;
    this.runs = runs;
    this.parts = parts;
    this.waiting = new WaitingView(new Amounts(desk.rules().scales()));
    this.reports = new BankReports(folder, desk, desk.rules(), desk.clock());
  }

  @Override
  public void run() {
    parts.run("settlement", () -> runs.log(desk.settle(), waiting));
    Instant now = desk.clock().instant();
    if (afterPayOuts.isOver(now)) {
      afterPayOuts.begin(now);
      parts.run("pay-outs", day::finishPayOuts);
    }
    parts.run("day", () -> day.run(filesRead.get()));
    parts.run("reports", reports::writeIfChanged);
  }
}

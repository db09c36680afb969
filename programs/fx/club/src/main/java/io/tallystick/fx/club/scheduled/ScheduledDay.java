package io.tallystick.fx.club.scheduled;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.defaults.DefaultProcedure.Ended;
import io.tallystick.fx.club.defaults.Shortfall;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.net.Schedule.LateInstalment;
import io.tallystick.fx.club.report.DayFigures;
import io.tallystick.fx.club.report.DayPage;
import io.tallystick.fx.club.report.DayReading;
import io.tallystick.fx.trades.calendar.DayHours;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the hours of the table {@code day}, and watches the times of instalments. Confined to the
 * desk's thread.
 */
public final class ScheduledDay {
  /** Between checks that read the ledger or the whole book. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Closed value dates that a restarted server checks for a missing report. */
  private static final int RECENT_DAYS = 5;

  private final DayContext day;
  private final ClubDesk desk;
  private final Attempts.Work loadBankFiles;
  private final DayRecords records;
  private final CloseRecords closes;
  private final PayOutRunner runner;
  private final DayPayOuts payOuts;
  private final Set<Object> alarms = new HashSet<>();
  private final Map<LocalDate, Boolean> scheduled = new HashMap<>();
  private final Set<LocalDate> reported = new HashSet<>();
  private final Map<LocalDate, Instant> noticed = new HashMap<>();
  private final Map<LocalDate, Cooldown> afterCloses = new HashMap<>();
  private final Cooldown afterWatch = new Cooldown(PAUSE);

  /**
   * @param loadBankFiles loads the complete files of settlement banks, or fails
   */
  public ScheduledDay(DayContext day, Attempts.Work loadBankFiles) {
    this.day = day;
    this.desk = day.desk();
    this.loadBankFiles = loadBankFiles;
    this.records = new DayRecords(day.ledger());
    this.closes = new CloseRecords(day.ledger());
    this.runner =
        new PayOutRunner(
            day.ledger(),
            day.program(),
            day.folders().bank(),
            day.clock(),
            day.events(),
            day.who());
    this.payOuts = new DayPayOuts(day, records, runner);
    desk.defaults().onEnd(this::ended);
  }

  private void ended(Ended ended) {
    ended
        .lapse()
        .ifPresentOrElse(
            text -> alarm(DeskError.ORDER_LAPSED, text),
            () -> day.events().carriedOut(ended.order()));
  }

  /**
   * Does what is due.
   *
   * @param tradeFilesRead when the latest round began that left no complete file of trades
   */
  public void run(Instant tradeFilesRead) throws IOException {
    Optional<DayHours> hours = day.rules().hours();
    if (hours.isPresent()) {
      open(hours.get());
      for (LocalDate valueDate : desk.openDays()) {
        if (desk.defaults().book().held().contains(valueDate)) {
          closeHeld(valueDate);
        } else {
          close(valueDate, hours.get().closing(valueDate), tradeFilesRead);
        }
      }
    }
    watch();
    if (hours.isPresent()) {
      afterCloses();
    }
  }

  /** Books approved orders and writes missing files, with or without the table {@code day}. */
  public void finishPayOuts() throws IOException {
    runner.finish();
  }

  /** Whether a close is so late that it waits for an operator. */
  public static boolean isOverdue(Instant closing, Instant now) {
    return CloseTiming.of(closing, closing, closing, now) == CloseTiming.TOO_LATE;
  }

  private void open(DayHours hours) {
    LocalDate today = hours.today(now());
    if (!now().isBefore(hours.opening(today))
        && !desk.isClosed(today)
        && !desk.openDays().contains(today)) {
      desk.openDay(today);
      day.events().opened(today);
    }
    for (LocalDate valueDate : desk.openDays()) {
      if (!scheduled.containsKey(valueDate)) {
        records.schedule(valueDate);
        scheduled.put(valueDate, true);
      }
    }
  }

  private void close(LocalDate valueDate, Instant closing, Instant tradeFilesRead)
      throws IOException {
    if (!now().isBefore(closing) && awaitsResentTrades(valueDate)) {
      return;
    }
    Instant since =
        now().isBefore(closing) ? closing : noticed.computeIfAbsent(valueDate, any -> now());
    CloseTiming timing = CloseTiming.of(closing, since, tradeFilesRead, now());
    if (timing == CloseTiming.TOO_LATE) {
      alarm(
          DeskError.CLOSE_OVERDUE,
          "value date %s was due to close at %s, over %d minutes ago, and waits for an operator: ./tallystick fx value-date close %s"
              .formatted(valueDate, closing, CloseTiming.LATE_MAX.toMinutes(), valueDate));
    }
    if (timing != CloseTiming.DUE || !mayTryClose(valueDate)) {
      return;
    }
    loadBankFiles.run();
    if (hasBankFiles()
        || CloseTiming.of(closing, since, tradeFilesRead, now()) != CloseTiming.DUE) {
      return;
    }
    closeNow(valueDate);
  }

  /** A closed date takes no trades, and banks that were paid for lost ones would stay short. */
  private boolean awaitsResentTrades(LocalDate valueDate) {
    if (!day.ledger().holdsPayOuts()) {
      return false;
    }
    alarm(
        DeskError.CLOSE_OVERDUE,
        "value date %s stays open until ./tallystick pay-out resume, so that banks can resend the trades that the recovery has lost"
            .formatted(valueDate));
    return true;
  }

  /** Its trades have failed already, so this close waits for neither files nor an operator. */
  private void closeHeld(LocalDate valueDate) {
    if (mayTryClose(valueDate)) {
      List<Shortfall> shorts =
          desk.defaults().shortfalls(valueDate).stream().filter(Shortfall::keepsOpen).toList();
      shorts.forEach(one -> alarmShort(valueDate, one.bank(), one.currency(), one.amount()));
      if (shorts.isEmpty()) {
        closeNow(valueDate);
      }
    }
  }

  private boolean mayTryClose(LocalDate valueDate) {
    return afterCloses.computeIfAbsent(valueDate, any -> new Cooldown(PAUSE)).tryBegin(now());
  }

  private void closeNow(LocalDate valueDate) {
    DayClose close;
    try {
      close = closes.close(day.desk(), valueDate);
    } catch (TallystickException e) {
      if (!e.is(BankError.CREDIT_DISPUTED)) {
        throw e;
      }
      alarm(BankError.CREDIT_DISPUTED, e.getMessage());
      return;
    }
    day.program().collectDebts(day.ledger());
    if (close.isClosed()) {
      day.events().closed(close);
    }
    close.shorts().forEach(one -> alarmShort(valueDate, one.bank(), one.currency(), one.amount()));
  }

  private void alarmShort(LocalDate valueDate, String bank, String currency, long amount) {
    alarm(
        ProgramError.BANK_SHORT,
        "value date %s stays open: %s is short and has to pay in %s; see ./tallystick fx default list"
            .formatted(valueDate, bank, day.balances().text(currency, amount)));
  }

  /** A file that is still being written may hold the funding for which trades wait. */
  private boolean hasBankFiles() throws IOException {
    return !day.rules().banks().nostros().isEmpty()
        && MemberFolders.visible(day.folders().bank().resolve("in")).stream()
            .anyMatch(Files::isRegularFile);
  }

  private void watch() {
    boolean hasTimes =
        day.rules().tables().instalments().values().stream()
            .anyMatch(one -> !one.times().isEmpty());
    if (!afterWatch.tryBegin(now())) {
      return;
    }
    desk.defaults().recordArrears();
    if (!hasTimes && day.rules().hours().isEmpty()) {
      return;
    }
    Schedule schedule = desk.schedule();
    for (LateInstalment late : schedule.late(now())) {
      if (alarms.add(List.of(late.position(), late.number()))) {
        day.events()
            .alarm(
                DeskError.INSTALMENT_LATE.code(),
                "%s is late: %s of instalment %d for value date %s was due at %s"
                    .formatted(
                        late.position().member(),
                        day.balances().text(late.position().currency(), late.amount()),
                        late.number(),
                        late.position().valueDate(),
                        late.dueAt()));
      }
    }
    day.rules().hours().ifPresent(hours -> alarmMissed(schedule, hours.today(now())));
  }

  private void alarmMissed(Schedule schedule, LocalDate today) {
    for (LocalDate date : schedule.savings().headMap(today).keySet()) {
      if (!desk.openDays().contains(date) && !desk.isClosed(date)) {
        alarm(
            DeskError.VALUE_DATE_MISSED,
            ("value date %s has matched trades but was never opened, and the close of a later date"
                    + " may use its funds: ./tallystick fx value-date open %s")
                .formatted(date, date));
      }
    }
  }

  /** Also after an operator's close of a value date that was open under the table. */
  private void afterCloses() throws IOException {
    for (LocalDate valueDate :
        desk.closedDays().descendingSet().stream().limit(RECENT_DAYS).toList()) {
      if (scheduled.computeIfAbsent(valueDate, records::isScheduled)
          && reported.add(valueDate)
          && !records.isFixed(records.lastRound(valueDate, /* isClosed= */ true))) {
        // The command of a manual close may have ended before this record.
        closes.keepBack(desk, valueDate);
        report(valueDate);
      }
    }
    Optional<LocalDate> latest = desk.defaults().lastEnded();
    if (latest.isPresent() && scheduled.computeIfAbsent(latest.get(), records::isScheduled)) {
      payOuts.run(latest.get());
    }
  }

  /** A report that cannot be written keeps no bank from its money. */
  private void report(LocalDate valueDate) {
    DeskRules rules = day.rules();
    try {
      DayFigures figures =
          new DayReading(day.ledger(), desk, rules, day.balances(), valueDate).read();
      DayPage page = new DayPage(new Amounts(rules.scales()), rules.matching().zone());
      Path file = day.folders().reports().resolve(valueDate + ".html");
      day.events().reported(valueDate, page.write(file, figures, closes.keptBack(valueDate)));
    } catch (IOException | TallystickException e) {
      if (Failures.isOutage(e)) {
        reported.remove(valueDate);
        throw (TallystickException) e;
      }
      if (!(e instanceof TallystickException refusal && refusal.is(DeskError.VALUE_DATE_EMPTY))) {
        alarm(
            DeskError.REPORT_FAILED,
            "the report of %s was not written (%s): ./tallystick fx value-date report %s"
                .formatted(valueDate, Failures.line(e), valueDate));
      }
    }
  }

  private void alarm(ErrorCode code, String message) {
    if (alarms.add(message)) {
      day.events().alarm(code.code(), message);
    }
  }

  private Instant now() {
    return day.clock().instant();
  }
}

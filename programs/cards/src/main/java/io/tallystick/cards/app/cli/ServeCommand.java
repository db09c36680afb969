package io.tallystick.cards.app.cli;

import static java.util.stream.Collectors.joining;

import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.app.mailbox.ClearedFile;
import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.app.mailbox.LostMessages;
import io.tallystick.cards.app.mailbox.MemberTurns;
import io.tallystick.cards.app.mailbox.WindowReports;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.CapAlarms;
import io.tallystick.cards.settlement.closing.ScheduledCloses;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowDesk.Step;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.desk.OverdueAlarms;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ChangeLog;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.PolicyWatch;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.console.ConsoleOption;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.health.HealthOption;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.lease.ServerRole;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code serve}. */
@Command(
    description = {
      "Clear files from in/MEMBER, close windows by the table closes, write statements and funding"
          + " notices, settle windows after their funding deadline, and pay creditors out.",
      "Runs until it is stopped. It can be killed at any time, and several can run at once: one is"
          + " active, and the others are standbys. With --json each event is one line."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --console 8090"})
final class ServeCommand extends LedgerCommand {

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(2);

  /** Limits searches for open windows, which would otherwise slow down payments. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(5);

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "data/cards",
      description = "Contains the folders in and out (default: ${DEFAULT-VALUE}).")
  Path folder;

  @Option(
      names = "--close-every",
      paramLabel = "SECONDS",
      description = "Interval for closing windows (default: only by the table closes).")
  Integer closeEverySeconds;

  @Mixin final CardKeyOptions cardKeys = new CardKeyOptions();
  @Mixin final ConsoleOption console = new ConsoleOption();
  @Mixin final HealthOption healthOption = new HealthOption();

  private final CardBank bank = new CardBank();

  private ServerLog log;
  private ProgramHealth health;
  private ServerRole role;
  private WindowReports reports;

  private Instant latestClose = Instant.EPOCH;
  private final Cooldown afterRound = new Cooldown(BETWEEN_ROUNDS);

  @Override
  protected int run(Ledger connected) throws IOException, InterruptedException {
    if (closeEverySeconds != null && closeEverySeconds < 1) {
      throw usage("--close-every must be at least 1 second");
    }
    log = new ServerLog(context, "cards", isJson());
    health = new ProgramHealth("cards", log.counts(), context.clock());
    role =
        new ServerRole(
            LeasedProgram.CARDS, connected, folder, context.clock(), context.nanoTime(), log);
    Ledger ledger = role.ledger();
    CardsPages pages = new CardsPages(ledger, bank, folder, context.clock());
    Path in = Files.createDirectories(folder.resolve("in"));
    Path out = Files.createDirectories(folder.resolve("out"));
    CardKeys keys = cardKeys.keys(context, ledger);
    TokenKeyCheck keyCheck = cardKeys.check(ledger, keys);
    FileClearing clearing = new FileClearing(ledger, keys, FileCommands.BODIES_IN_FLIGHT);
    Exchange exchange = new Exchange(in, out, clearing, context.clock());
    log.log(
        "watching " + in + "; results go to " + out,
        log.event("started").put("folder", folder.toString()));
    // Windows advance while a large file is cleared.
    try (Closeable probes = healthOption.open(health, ledger, log);
        Closeable browsers =
            console.start(pages.console(CardsCommandLine.inside(context)), connection, log);
        Scheduler tasks = context.schedulers().create(10, log::failure)) {
      health.certificate("ledger", connection.certificates());
      console.certificateExpiry().ifPresent(expiry -> health.certificate("console", expiry));
      role.start(tasks, health, Optional.empty());
      MemberTurns members = new MemberTurns(exchange, context.clock(), this::log, log::failure);
      Attempts.Work files =
          () -> {
            keyCheck.record();
            members.run();
          };
      tasks.every(PAUSE, inFolder(() -> {}, files));
      tasks.every(PAUSE, windows(ledger, exchange));
      tasks.every(
          BETWEEN_REPORTS,
          inFolder(
              () -> reports = new WindowReports(ledger, out, context.clock(), new DayLog(log)),
              () -> reports.run()));
      tasks.every(BETWEEN_ROUNDS, inFolder(() -> {}, new LostMessages(ledger, out)::run));
      tasks.every(BETWEEN_ROUNDS, banks(ledger));
      ApprovedChanges approved =
          new ApprovedChanges(
              ledger,
              Map.of(Subject.CARD_TABLES, LoadCommand.approved(ledger, bank)),
              new ChangeLog(log));
      tasks.every(ApprovedChanges.PAUSE, Attempts.of(role.whileActive(approved::run), log));
      PolicyWatch.start(tasks, ledger, log);
      health.started();
      return tasks.await();
    }
  }

  /** Files that were written into an empty mount point would vanish when the disk returns. */
  private void requireFolder() throws IOException {
    if (!Files.isDirectory(folder.resolve("in")) && !Files.isDirectory(folder.resolve("out"))) {
      throw new IOException(
          folder + " has lost its folders in and out: mount its disk again, or restart serve");
    }
  }

  /** The active server's work on files; see {@link ServerRole#whileActive}. */
  private Runnable inFolder(Attempts.Work beginTerm, Attempts.Work round) {
    Attempts.Work active = role.whileActive(beginTerm, round);
    return Attempts.of(
        () -> {
          requireFolder();
          active.run();
        },
        log);
  }

  /** The banks' files come first, since they change what can be paid. */
  private Runnable banks(Ledger ledger) {
    BankDesk banks =
        new BankDesk(ledger, bank, folder.resolve("bank"), context.clock(), new BankLog(log));
    health.gauge(
        "pay_outs_undecided",
        "pay-outs that wait for a person after a recovery",
        () -> role.isActive() ? banks.undecidedPayOuts() : 0);
    AutomaticPayOuts payOuts =
        new AutomaticPayOuts(ledger, bank, folder, context.clock(), new DayLog(log), who());
    Attempts files = Attempts.part(banks::run, log);
    Attempts overdue =
        Attempts.part(new OverdueAlarms(ledger, bank, context.clock(), log)::run, log);
    Attempts approved = Attempts.part(payOuts::finish, log);
    return inFolder(
        () -> {},
        () -> {
          files.run();
          overdue.run();
          approved.run();
          payOuts.run();
        });
  }

  private Runnable windows(Ledger ledger, Exchange exchange) {
    WindowClosing closing = new WindowClosing(ledger);
    WindowRound windows = new WindowRound(ledger, closing);
    Catalogue catalogue = new Catalogue(ledger);
    CapAlarms alarms = new CapAlarms(ledger);
    // Counted from the latest close, since a program that restarts nightly would otherwise never
    // close a daily window.
    WindowReads reads = new WindowReads(ledger);
    Attempts.Work readLatestClose =
        () ->
            latestClose =
                reads
                    .mark(reads.latestClosed())
                    .map(Settled::time)
                    .orElse(context.clock().instant());
    ScheduledCloses schedule = new ScheduledCloses(ledger, closing);
    Attempts closes =
        Attempts.of(
            role.whileActive(readLatestClose, () -> closeWindow(ledger, closing, schedule)), log);
    Attempts rounds =
        Attempts.of(
            role.whileActive(
                // Tables that were loaded before credits were reserved have not opened these.
                () -> ledger.open(MemberAccounts.ofCredits(catalogue.asOf(Long.MAX_VALUE))),
                () -> {
                  windows.advance(context.clock().instant(), this::log);
                  windows.newlyHeld().forEach(this::alarm);
                  Tables tables = catalogue.asOf(Long.MAX_VALUE);
                  alarms.risen(tables).forEach(this::log);
                  requireFolder();
                  exchange.open(tables.members().keySet());
                }),
            log);
    return () -> {
      closes.run();
      Instant now = context.clock().instant();
      // Outside the attempts: a round that is not due would pass for a success after a failure.
      if (afterRound.tryBegin(now)) {
        rounds.run();
      }
    };
  }

  private void closeWindow(Ledger ledger, WindowClosing closing, ScheduledCloses schedule) {
    Instant now = context.clock().instant();
    Optional<Integer> scheduled = schedule.run(now, who());
    if (scheduled.isPresent()) {
      closed(scheduled.get(), now);
      warnOfForeignMoney(ledger);
    } else if (closeEverySeconds != null
        && !now.isBefore(latestClose.plus(Duration.ofSeconds(closeEverySeconds)))) {
      warnOfForeignMoney(ledger);
      closed(closing.close(who()), now);
    }
  }

  private void warnOfForeignMoney(Ledger ledger) {
    for (String warning : ForeignView.warnings(ledger, Program.CARDS)) {
      log.log(
          warning,
          log.event("foreign")
              .put("alarm", CardError.FOREIGN_MONEY.code())
              .put("message", warning));
    }
  }

  private void closed(int window, Instant now) {
    latestClose = now;
    afterRound.end();
    log.log("window " + window + " closed", log.event("close").put("window", window));
  }

  private void log(ClearedFile cleared) {

    String text = FileCommands.text(cleared).lines().map(String::strip).collect(joining("; "));
    log.log(text, log.event("file", FileCommands.Summary.of(cleared)));
  }

  private void log(Step step) {
    StateChange state = step.state();
    log.log(
        WindowCommands.text(step),
        log.event("window")
            .put("window", state.window())
            .put("currency", state.currency())
            .put("state", state.state().name())
            .put("reason", state.reason()));
  }

  private void alarm(StateChange held) {
    log.log(
        "alarm: window %d is held in %s: %s"
            .formatted(held.window(), held.currency(), held.reason()),
        log.event("alarm")
            .put("code", CardError.WINDOW_HELD.code())
            .put("window", held.window())
            .put("currency", held.currency())
            .put("reason", held.reason()));
  }

  private void log(CapAlarms.Alarm alarm) {
    log.log(
        alarm.toString(),
        log.event("alarm")
            .put("code", alarm.error().code())
            .put("member", alarm.cap().member())
            .put("currency", alarm.cap().currency())
            .put("percent", alarm.percent())
            .put("position", Long.toString(alarm.position()))
            .put("exposure", Long.toString(alarm.exposure())));
  }
}

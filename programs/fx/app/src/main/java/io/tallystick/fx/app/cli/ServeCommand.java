package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.scheduled.DayContext;
import io.tallystick.fx.club.scheduled.ScheduledDay;
import io.tallystick.fx.formats.file.BankFolders;
import io.tallystick.fx.formats.file.BankFolders.Taken;
import io.tallystick.fx.formats.file.CapturedFile.Counts;
import io.tallystick.fx.formats.fix.FixGateway;
import io.tallystick.fx.formats.fix.FixSettings;
import io.tallystick.fx.formats.fix.FixWarmUp;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.desk.OverdueAlarms;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ChangeLog;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.PolicyWatch;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.cli.WarmUp;
import io.tallystick.program.console.ConsoleOption;
import io.tallystick.program.console.ProgramConsole;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.health.HealthOption;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.lease.ServerRole;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code serve}. */
@Command(
    description = {
      "Settle open value dates continuously, and capture files that banks place in in/BANK.",
      "With the table day it also opens and closes each value date, and pays out long balances.",
      "At a bank's own desk it confirms, nets and pays, as fx fixing run does.",
      "Results, trades and dues of each bank are written to out/BANK. Runs until stopped; it is"
          + " safe to kill, and several can run at once: one is active, and the others are standbys."
          + " With --json each event is one line."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --console 8091"})
final class ServeCommand extends LedgerCommand {
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final int TASKS = 9;
  private static final Duration BETWEEN_BANK_FILES = Duration.ofSeconds(5);

  @Mixin final DeskFolder place = new DeskFolder();
  @Mixin final ConsoleOption console = new ConsoleOption();
  @Mixin final HealthOption healthOption = new HealthOption();

  @Mixin final FixOptions fix = new FixOptions();

  /** Settlement banks' files are loaded by their own task, and before a close. */
  private final Object bankLock = new Object();

  private DeskBank bank;
  private BankDesk banks;
  private OverdueAlarms overdue;

  /** When the latest round began that left no complete file of trades. */
  private Instant tradeFilesRead = Instant.MIN;

  private Optional<FixGateway> gateway = Optional.empty();

  /** Of the service's desk and the gateway's. Both are opened again for new tables. */
  private volatile SharedTail tail;

  /** Also read by the threads of the pages. */
  private volatile Service service;

  private ServerLog log;
  private ProgramHealth health;
  private ServerRole role;
  private SettlementLog runs;
  private RoundParts parts;

  /** A desk with its banks' folders, for one version of the tables. */
  private record Service(Desk desk, DeskRules rules, BankFolders folders, Runnable settlement) {}

  private Service open(Ledger ledger) throws IOException {
    DeskRules rules = place.rules(ledger, context.err());
    tail = fix.isOn ? new SharedTail() : SharedTail.none();
    return service(ledger, desk(ledger, rules), rules);
  }

  private Service service(Ledger ledger, Desk desk, DeskRules rules) throws IOException {
    return new Service(
        desk,
        rules,
        new BankFolders(place.folder, DeskKind.of(rules).files(desk), context.clock()),
        desk instanceof BilateralDesk own
            ? new BilateralService(new PayableOrders(own, bank.books()), place, parts, log, who())
            : clubService(ledger, Desks.club(desk)));
  }

  private ClubService clubService(Ledger ledger, ClubDesk desk) {
    DayContext day =
        new DayContext(
            ledger,
            desk,
            new ClubBank(desk.rules(), () -> desk, bank.books()),
            context.clock(),
            new DayContext.Folders(place.bank(), place.reports()),
            who(),
            new DayLog(log, new Amounts(desk.rules().scales())));
    return new ClubService(
        desk,
        new ScheduledDay(day, this::serveBanks),
        () -> tradeFilesRead,
        place.folder,
        runs,
        parts);
  }

  private Desk desk(Ledger ledger, DeskRules rules) {
    return Desks.open(ledger, rules, Desks.source(place.snapshot(), tail), context.clock());
  }

  @Override
  protected int run(Ledger connected) throws IOException, InterruptedException {
    Optional<FixSettings> fixSettings = fix.settings(place);
    log = new ServerLog(context, "fx", isJson());
    runs = new SettlementLog(log);
    parts = new RoundParts(log);
    health = new ProgramHealth("fx", log.counts(), context.clock());
    role =
        new ServerRole(
            LeasedProgram.FX, connected, place.folder, context.clock(), context.nanoTime(), log);
    Ledger ledger = role.ledger();
    bank = new DeskBank(new DeskOfFolder(place, context.clock()));
    if (new SharedTables(ledger).inForce().isEmpty()) {
      // No desk can work, or take the lease, until its first tables are in force.
      approvedChanges(connected).run();
    }
    service = open(ledger);
    banks = new BankDesk(ledger, bank, place.bank(), context.clock(), new BankLog(log));
    overdue = new OverdueAlarms(ledger, bank, context.clock(), log);
    health.gauge(
        "pay_outs_undecided",
        "pay-outs that wait for a person after a recovery",
        () -> role.isActive() ? banks.undecidedPayOuts() : 0);
    if (fixSettings.isPresent()) {
      // A report that a session has read is booked whatever becomes of the lease.
      gateway = Optional.of(gateway(fixSettings.get(), connected));
    }
    log.log(
        "watching " + place.folder.resolve("in") + "; results go to " + place.folder + "/out",
        log.event("started").put("folder", place.folder.toString()));
    Supplier<Ledger> queue = () -> connection.ledger(1, QueueCode::isOurs);
    ProgramConsole pages =
        new FxPages(ledger, queue, bank, place, context.clock())
            .console(FxCommandLine.inside(context, place), () -> DeskKind.of(service.rules));
    try (Closeable probes = healthOption.open(health, ledger, log);
        Closeable browsers = console.start(pages, connection, log);
        FixGateway sessions = gateway.orElse(null);
        Scheduler tasks = context.schedulers().create(TASKS, log::failure)) {
      reportCertificates(fixSettings);
      if (fixSettings.isPresent()) {
        try (FixWarmUp copy =
            new FixWarmUp(fixSettings.get(), ledger, Desks::open, context.clock())) {
          WarmUp.run(context, log, copy::round);
        }
      }
      role.start(tasks, health, gateway.map(one -> one::standBy));
      // A load balancer would otherwise send the banks to ports that are still closed.
      gateway.ifPresent(one -> health.activeWhile(() -> role.isActive() && one.hasTriedAllPorts()));
      tasks.every(PAUSE, Attempts.of(deskTask(ledger), log));
      tasks.every(BETWEEN_BANK_FILES, Attempts.of(role.whileActive(this::serveBanks), log));
      tasks.every(
          ApprovedChanges.PAUSE, Attempts.of(role.whileActive(approvedChanges(ledger)::run), log));
      gateway.ifPresent(one -> startSessions(one, tasks));
      PolicyWatch.start(tasks, ledger, log);
      health.started();
      return tasks.await();
    }
  }

  /** Each change opens a desk of its own, since a desk is confined to one thread. */
  private ApprovedChanges approvedChanges(Ledger ledger) {
    DeskOfFolder desks = new DeskOfFolder(place, context.clock());
    return new ApprovedChanges(
        ledger,
        Map.of(
            Subject.FX_TABLES,
            new TableImport(ledger, place, context.clock())::loadApproved,
            Subject.TRADE_CHANGE,
            (arguments, approvals) ->
                new OperatorChanges(desks.desk(ledger), approvals).makeApproved(arguments)),
        new ChangeLog(log));
  }

  private void reportCertificates(Optional<FixSettings> fixSettings) {
    health.certificate("ledger", connection.certificates());
    console.certificateExpiry().ifPresent(expiry -> health.certificate("console", expiry));
    fixSettings.ifPresent(own -> health.certificate("fix", own.chain()));
    gateway.ifPresent(sessions -> health.peerCertificates(sessions::peerExpiries));
  }

  private void startSessions(FixGateway sessions, Scheduler tasks) {
    tasks.every(Duration.ofMillis(1), Attempts.of(sessions::serve, log));
    Attempts listen =
        Attempts.of(
            () -> {
              if (role.isActive()) {
                sessions.listen(role::confirm);
                sessions.requireAllOpen();
              } else {
                sessions.standBy();
              }
            },
            log);
    // The ports open before the server reports that it is ready.
    listen.run();
    tasks.every(PAUSE, listen);
  }

  /** One task, because a desk is confined to one thread. A standby keeps its book current. */
  private Attempts.Work deskTask(Ledger ledger) {
    Attempts.Work active = role.whileActive(() -> beginTerm(ledger), round(ledger));
    return () -> {
      if (role.isActive()) {
        active.run();
      } else {
        service.desk.refresh();
        followTables(ledger);
      }
    };
  }

  private void beginTerm(Ledger ledger) throws IOException {
    service.folders.close();
    service = service(ledger, service.desk, service.rules);
  }

  /** A failing part does not stop the rest. */
  private Attempts.Work round(Ledger ledger) {

    return () -> {
      do {
        service.desk.catchUp();
        followTables(ledger);
        parts.run("files", this::takeFiles);
        service.settlement.run();
      } while (service.folders.hasMore() && role.isActive());
    };
  }

  private FixGateway gateway(FixSettings settings, Ledger ledger) {
    if (service.rules.fixSessions().isEmpty()) {
      warn("the table fix-sessions has no rows: no port is open until it is loaded");
    }
    return new FixGateway(
        settings,
        service.rules,
        rules -> desk(ledger, rules),
        context.clock(),
        Thread::sleep,
        new FixLog(log, context.clock()));
  }

  private void serveBanks() throws IOException {
    synchronized (bankLock) {
      banks.run();
      overdue.run();
    }
  }

  private void followTables(Ledger ledger) throws IOException {
    if (!service.desk.isUpToDate()) {
      service.folders.close();
      service = open(ledger);
      gateway.ifPresent(one -> one.use(service.rules));
      log.log("works by new tables", log.event("tables"));
    }
  }

  private void takeFiles() throws IOException {
    Instant began = context.clock().instant();
    service.folders.take().forEach(this::log);
    if (!service.folders.hasMore()) {
      tradeFilesRead = began;
    }
  }

  private void log(Taken taken) {
    ObjectNode event = log.event("file").put("file", taken.file().toString());
    if (taken.counts().isEmpty()) {
      String state = taken.isRetried() ? ": unfinished, " : ": refused, ";
      log.log(taken.file() + state + taken.refusal(), event.put("message", taken.refusal()));
      return;
    }
    Counts counts = taken.counts().get();
    event.setAll(ProgramJson.tree(CaptureCommand.Summary.of(counts)));
    log.log(taken.file() + ": " + CaptureCommand.text(counts), event);
  }
}

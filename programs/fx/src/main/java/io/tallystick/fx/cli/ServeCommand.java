package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.bank.DeskBank;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.settle.SettlementRun;
import io.tallystick.fx.exchange.BankFolders;
import io.tallystick.fx.exchange.BankFolders.Taken;
import io.tallystick.fx.exchange.BankReports;
import io.tallystick.fx.exchange.CapturedFile.Counts;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.WaitingView;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.console.ConsoleOption;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsoleServer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code serve}. */
@Command(
    name = "serve",
    description = {
      "Settle open value dates continuously, and capture files that banks place in in/BANK.",
      "Results, trades and dues of each bank are written to out/BANK. Runs until stopped; it is"
          + " safe to kill, and safe to run more than once. With --json each event is one line."
    })
final class ServeCommand extends LedgerCommand {
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final Duration BETWEEN_BANK_FILES = Duration.ofSeconds(5);

  @Mixin final DeskFolder place = new DeskFolder();
  @Mixin final ConsoleOption console = new ConsoleOption();

  private Service service;
  private ServerLog log;
  private String lastLogged = "";

  ServeCommand(ProgramContext context) {
    super(context);
  }

  /** A desk with its banks' folders, for one version of the tables. */
  private record Service(
      Desk desk, BankFolders folders, BankReports reports, WaitingView waiting) {}

  private Service open(Ledger ledger) throws IOException {
    DeskRules rules = place.rules(ledger);
    Desk desk = Desk.open(ledger, rules, place.snapshot(), context.clock());
    return new Service(
        desk,
        new BankFolders(place.folder, desk, rules, context.clock()),
        new BankReports(place.folder, desk, rules, context.clock()),
        new WaitingView(new Amounts(rules.scales())));
  }

  @Override
  protected int run(Ledger ledger) throws IOException, InterruptedException {
    log = new ServerLog(context, "fx", connection.isJson());
    service = open(ledger);
    log.log(
        "watching " + place.folder.resolve("in") + "; results go to " + place.folder + "/out",
        log.event("started").put("folder", place.folder.toString()));
    Supplier<Ledger> queue = () -> connection.ledger(1, QueueCode::isOurs);
    List<ConsolePage> pages = new FxPages(ledger, queue, place, context.clock()).all();
    try (ConsoleServer browsers = console.start(FxPages.TITLE, pages, connection, log);
        ServerTasks tasks = new ServerTasks(2, log::failure)) {
      // A single task, because a desk is confined to one thread. A failing part does not stop the
      // others.
      Attempts files = Attempts.part(this::takeFiles, log::failure);
      Attempts settlement = Attempts.part(this::settle, log::failure);
      Attempts reports = Attempts.part(() -> service.reports.writeIfChanged(), log::failure);
      tasks.every(
          PAUSE,
          new Attempts(
              () -> {
                do {
                  catchUp(ledger);
                  files.run();
                  settlement.run();
                  reports.run();
                } while (service.folders.hasMore());
              },
              log::failure));
      BankDesk banks =
          new BankDesk(
              ledger,
              new DeskBank(new DeskOfFolder(place, context.clock())),
              place.bank(),
              ShippedCalendars.read(),
              context.clock(),
              new BankLog(log));
      tasks.every(BETWEEN_BANK_FILES, new Attempts(() -> banks.run(who()), log::failure));
      return tasks.await();
    }
  }

  private void catchUp(Ledger ledger) throws IOException {
    service.desk.catchUp();
    if (!service.desk.isUpToDate()) {
      service.folders.close();
      service = open(ledger);
      log.log("works by new tables", log.event("tables"));
    }
  }

  private void takeFiles() throws IOException {
    service.folders.take().forEach(this::log);
  }

  private void settle() {
    SettlementRun run = service.desk.settle();
    String text = service.waiting.text(run);
    if (!run.settled().isEmpty() || !text.equals(lastLogged)) {
      ObjectNode event =
          log.event("settlement")
              .put("settled", run.settled().size())
              .put("waiting", run.waiting().size());
      WaitingView.byBank(run.waiting()).forEach(event.putObject("waiting_for")::put);
      log.log(text, event);
    }
    lastLogged = text;
  }

  private void log(Taken taken) {
    ObjectNode event = log.event("file").put("file", taken.file().toString());
    if (taken.counts().isEmpty()) {
      String state = taken.isRetried() ? ": unfinished, " : ": refused, ";
      log.log(taken.file() + state + taken.refusal(), event.put("message", taken.refusal()));
      return;
    }
    Counts counts = taken.counts().get();
    CaptureCommand.addCounts(counts, event);
    log.log(taken.file() + ": " + CaptureCommand.text(counts), event);
  }
}

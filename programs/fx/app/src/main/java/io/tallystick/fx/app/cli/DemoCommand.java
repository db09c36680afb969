package io.tallystick.fx.app.cli;

import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.fx.app.cli.DeskFolder.Loaded;
import io.tallystick.fx.app.demo.BilateralDemo;
import io.tallystick.fx.app.demo.BilateralMarket;
import io.tallystick.fx.app.demo.DemoClock;
import io.tallystick.fx.app.demo.DemoDefault;
import io.tallystick.fx.app.demo.DemoDesk;
import io.tallystick.fx.app.demo.DemoMarket;
import io.tallystick.fx.app.demo.DemoRun;
import io.tallystick.fx.app.demo.LivingDay;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.console.ProgramConsole;
import io.tallystick.program.demo.LivingDemo;
import io.tallystick.program.demo.Screen;
import io.tallystick.program.demo.ServerDemo;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}. */
@Command(
    description = {
      "Settle a simulated value date: six banks, five currencies, one bank that funds late.",
      "Starts its own server, unless --url names one whose ledger is empty or has only demonstrations' data. With --data, the desk's folder is DIR/fx, and each further run adds a value date."
    },
    footer = {
      "",
      "Examples:",
      "  ./${COMMAND-FULL-NAME}",
      "  ./${COMMAND-FULL-NAME} --default --without-cassandra",
      "  ./${COMMAND-FULL-NAME} --bilateral --serve --data data/bilateral-demo"
    })
final class DemoCommand extends ServerDemo {
  private static final int TRADES_MAX = 1_000_000;
  private static final int CLUB_TRADES = 20_000;
  private static final int BILATERAL_TRADES = 300;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Rates are valid from the first run. */
  private static final LocalDate RATES_FROM = LocalDate.of(2026, 1, 1);

  @Option(
      names = "--trades",
      paramLabel = "N",
      description = "Number of trades (default: 20000, or 300 with --bilateral).")
  Integer askedTrades;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the generated trades (default: ${DEFAULT-VALUE}).")
  long seed;

  @Option(
      names = "--default",
      description =
          "Go on with two value dates on which a bank defaults and its debt is recovered.")
  boolean showsDefault;

  @Option(
      names = "--bilateral",
      description = "Instead, settle a day of one bank's own desk with four counterparties.")
  boolean isBilateral;

  private int trades;

  @Override
  public Integer call() throws IOException, InterruptedException {
    require(!(isBilateral && showsDefault), "--default shows a club, so it excludes --bilateral");
    if (isBilateral) {
      trades = Objects.requireNonNullElse(askedTrades, BILATERAL_TRADES);
      within("--trades", trades, BilateralDemo.TRADES_MIN, BilateralDemo.TRADES_MAX);
    } else {
      trades = Objects.requireNonNullElse(askedTrades, CLUB_TRADES);
      within("--trades", trades, 2, TRADES_MAX);
    }
    return runOn(
        new Kind(
            isBilateral ? "fx demo --bilateral" : "fx demo",
            Map.of("trades", Integer.toString(trades), "seed", Long.toString(seed))));
  }

  @Override
  protected void run(ClientOptions options, Map<Metric, Double> figures) throws IOException {
    try (LedgerClient client = LedgerClient.connect(options.inFlight(FxMain.BODIES_IN_FLIGHT))) {
      RemoteLedger ledger = new RemoteLedger(client, Code::isOurs);
      DeskFolder place = new DeskFolder(data().resolve("fx"));
      refuseOtherDesk(ledger, place);
      FolderId.markAsDemo(place.folder);
      if (isBilateral) {
        loadOwnDesk(client, ledger, place);
        bilateral(open(ledger, place.rules(ledger), place), place, this::tell)
            .run(trades, new Random(seed));
        return;
      }
      Path files = place.folder.resolve("demo");
      DemoMarket.writeTables(files, RATES_FROM);
      if (!new SharedTables(ledger).inForce().byTable().containsKey(TableFiles.NOSTROS)) {
        DemoMarket.writeBankTables(files, context.clock().instant());
      }
      Loaded loaded = place.read(ledger, files, TableFiles.PLAIN);
      DemoDesk opened = open(ledger, loaded.rules(), place);
      ControlPolicy.askNobody(client);
      opened.desk().load(loaded.tables());
      DemoRun run = new DemoRun(opened, context.clock(), this::tell);
      run.capture(trades, new Random(seed), files);
      run.settle(place.reports());
      figures.put(Metric.rate("captured_trades_per_s", true), run.capturedPerSecond());
      figures.put(Metric.rate("settled_trades_per_s", true), run.settledPerSecond());
      run.close();
      run.payOut();
      if (showsDefault) {
        new DemoDefault(opened, this::tell).run(context.clock().instant());
      }
    }
  }

  /** A ledger has one desk, whose tables the demonstration would replace. */
  private void refuseOtherDesk(Ledger ledger, DeskFolder place) throws IOException {
    if (new SharedTables(ledger).inForce().isEmpty()) {
      return;
    }
    DeskTables tables = place.rules(ledger).tables();
    if (isBilateral ? !BilateralMarket.isItsDesk(tables) : tables.ownBank().isPresent()) {
      throw ProgramError.DEMO_REFUSED.error(
          "this ledger has another desk: run the demonstration without --data and --url");
    }
  }

  private void loadOwnDesk(LedgerClient client, Ledger ledger, DeskFolder place)
      throws IOException {
    Path files = place.folder.resolve("demo-bilateral").resolve("tables");
    BilateralMarket.writeTables(files);
    Loaded loaded = place.read(ledger, files, TableFiles.PLAIN);
    Desk desk = open(ledger, loaded.rules(), place).desk();
    ControlPolicy.askNobody(client);
    desk.load(loaded.tables());
  }

  private static BilateralDemo bilateral(DemoDesk opened, DeskFolder place, Screen screen) {
    return new BilateralDemo(
        opened, place.folder.resolve("demo-bilateral"), place.messages(), screen);
  }

  /** Returns the step that keeps the day going. */
  private Attempts.Work begin(DemoDesk opened, DeskFolder place) throws IOException {
    if (isBilateral) {
      BilateralDemo day = bilateral(opened, place, line -> {});
      day.begin(new Random(seed), context.clock());
      return day::step;
    }
    LivingDay day = new LivingDay(opened, new Random(seed));
    day.begin(context.clock());
    return day::step;
  }

  private DemoDesk open(Ledger ledger, DeskRules rules, DeskFolder place) {
    DemoClock clock = new DemoClock(rules.matching().zone(), context.clock().instant());
    Desk desk = Desks.open(ledger, rules, place.snapshot(), clock);
    return new DemoDesk(ledger, desk, rules, place.bank(), clock);
  }

  @Override
  protected LivingDemo live(ClientOptions options) throws IOException {
    LedgerClient client = LedgerClient.connect(options.inFlight(FxMain.BODIES_IN_FLIGHT));
    Ledger ledger = new RemoteLedger(client, Code::isOurs);
    DeskFolder place = new DeskFolder(data().resolve("fx"));
    DemoDesk opened = open(ledger, place.rules(ledger), place);
    // No server writes the banks' reports here, and a missing folder would look like a lost disk.
    Files.createDirectories(place.folder.resolve("out"));
    DemoClock clock = opened.clock();
    Attempts.Work step = begin(opened, place);
    DeskBank bank = new DeskBank(new DeskOfFolder(place, clock));
    FxPages pages =
        new FxPages(ledger, () -> new RemoteLedger(client, QueueCode::isOurs), bank, place, clock);
    ProgramConsole console =
        pages.console(
            FxCommandLine.inside(context.with(clock), place),
            () -> isBilateral ? DeskKind.OWN : DeskKind.CLUB);
    return new LivingDemo(console, options, this::tell).every(PAUSE, step).closing(client::close);
  }
}

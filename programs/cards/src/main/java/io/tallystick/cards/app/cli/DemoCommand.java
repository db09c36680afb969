package io.tallystick.cards.app.cli;

import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.app.demo.DemoRun;
import io.tallystick.cards.app.demo.DemoRun.Place;
import io.tallystick.cards.app.demo.LivingDay;
import io.tallystick.cards.app.demo.LivingPurchases;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.demo.LivingDemo;
import io.tallystick.program.demo.ServerDemo;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}. */
@Command(
    description = {
      "Clear a fictitious day: four members, their files and disputes, and three windows that"
          + " close and settle by a clock that skips ahead.",
      "Starts its own server, unless --url names one whose ledger is empty or has only demonstrations' data. With --data, the files are in DIR/cards, and a second run adds another day."
    },
    footer = {
      "",
      "Examples:",
      "  ./${COMMAND-FULL-NAME}",
      "  ./${COMMAND-FULL-NAME} --presentments 20000 --without-cassandra"
    })
final class DemoCommand extends ServerDemo {
  private static final int PRESENTMENTS_MAX = 100_000_000;
  private static final int DISPUTES_MAX = 1_000_000;
  private static final int SALES_PER_DISPUTE = 200;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  @Option(
      names = "--presentments",
      paramLabel = "N",
      defaultValue = "1000000",
      description = "Number of records in the files (default: ${DEFAULT-VALUE}).")
  int presentments;

  @Option(
      names = "--disputes",
      paramLabel = "N",
      description = "Number of sales that are charged back (default: one in 200).")
  Integer disputes;

  @Option(
      names = "--authorise",
      description =
          "Also open 20,000 cards, authorise purchases over ISO 8583, and clear those that were approved.")
  boolean authorise;

  @Option(
      names = "--routed",
      description =
          "With --authorise: route the requests to a simulated issuer, and open no cards.")
  boolean routed;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the generated records (default: ${DEFAULT-VALUE}).")
  long seed;

  /** A temporary key suffices for tokens of generated cards. */
  private CardKeys keys;

  @Override
  public Integer call() throws IOException, InterruptedException {
    within("--presentments", presentments, 1, PRESENTMENTS_MAX);
    Map<String, String> parameters =
        new TreeMap<>(
            Map.of("presentments", Integer.toString(presentments), "seed", Long.toString(seed)));
    if (disputes != null) {
      within("--disputes", disputes, 1, DISPUTES_MAX);
      parameters.put("disputes", disputes.toString());
    }
    if (authorise) {
      parameters.put("authorise", "true");
    }
    if (routed) {
      require(authorise, "--routed requires --authorise");
      parameters.put("routed", "true");
    }
    keys = CardKeys.create(new SecureRandom());
    return runOn(new Kind("cards demo", parameters));
  }

  @Override
  protected void run(ClientOptions options, Map<Metric, Double> figures) throws IOException {
    try (LedgerClient client =
        LedgerClient.connect(options.inFlight(FileCommands.BODIES_IN_FLIGHT))) {
      DemoRun run =
          new DemoRun(new RemoteLedger(client, Code::isOurs), place(), context.clock(), this::tell);
      FolderId.markAsDemo(place().folder());
      run.open();
      ControlPolicy.askNobody(client);
      run.write(presentments, new Random(seed));
      run.clear();
      figures.put(Metric.rate("presentments_per_s", true), run.presentmentsPerSecond());
      double disputesPerSecond =
          run.dispute(Objects.requireNonNullElse(disputes, 1 + presentments / SALES_PER_DISPUTE));
      // The default is too few for a steady rate.
      figures.put(Metric.rate("disputes_per_s", disputes != null), disputesPerSecond);
      if (authorise) {
        figures.put(
            Metric.rate("matched_per_s", true),
            run.authorise(presentments, routed, new Random(seed)));
      }
      run.settle();
    }
  }

  private Place place() {
    return new Place(data().resolve("cards"), keys, FileCommands.BODIES_IN_FLIGHT);
  }

  @Override
  protected LivingDemo live(ClientOptions options) throws IOException {
    LedgerClient client = LedgerClient.connect(options.inFlight(FileCommands.BODIES_IN_FLIGHT));
    Ledger ledger = new RemoteLedger(client, Code::isOurs);
    InstantSource clock = context.clock();
    LivingDay day = new LivingDay(ledger, place(), clock, new Random(seed));
    day.begin();
    LivingPurchases purchases =
        new LivingPurchases(ledger, place(), routed, clock, new Random(seed));
    CardsPages pages = new CardsPages(ledger, new CardBank(), place().folder(), clock);
    return new LivingDemo(pages.console(CardsCommandLine.inside(context)), options, this::tell)
        .every(PAUSE, day::step)
        .every(Duration.ofMillis(1), purchases::step)
        .closing(purchases::close)
        .closing(client::close);
  }
}

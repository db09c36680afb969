package io.tallystick.cards.app.cli;

import io.tallystick.baseline.ComparisonOptions;
import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.cards.app.drive.DriveFigures;
import io.tallystick.cards.app.drive.Driver;
import io.tallystick.cards.app.drive.Schedule;
import io.tallystick.cards.app.drive.TestCardFile;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.iso8583.Dialect;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.cli.ConnectionOptions;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.TestCard;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code load-test}. */
@Command(
    description = {
      "Send authorisations to an acceptor on a fixed schedule, a tenth of them increments or"
          + " reversals. Reports percentiles and response codes. For test cards: the holds stay.",
      "The exit code is 1 if nothing was approved, or a measured request got 30, 58, 91, 96 or no response."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --links 32 --rate 4000 --report run.html"})
final class DriveCommand extends ProgramCommand {
  private static final int LINKS_MAX = 256;
  private static final int RATE_MAX = 100_000;
  private static final int SECONDS_MAX = 86_400;
  private static final double RESOLUTION_MS = 1;

  @Mixin final ConnectionOptions connection = new ConnectionOptions();
  @Mixin final LinkOptions link = new LinkOptions();
  @Mixin final DialectOption wire = new DialectOption();
  @Mixin final ComparisonOptions comparison = new ComparisonOptions();
  @Mixin final ReadingOption form = new ReadingOption();

  @Option(
      names = "--cards",
      paramLabel = "FILE",
      defaultValue = "cards.csv",
      description = "The file that card import has loaded (default: ${DEFAULT-VALUE}).")
  Path cards;

  @Option(
      names = "--acquirer",
      paramLabel = "BIN",
      description = "The acquirer's BIN (default: one of a member in the ledger's table links).")
  String acquirer;

  @Option(
      names = "--links",
      paramLabel = "N",
      defaultValue = "32",
      description = "Number of connections (default: ${DEFAULT-VALUE}).")
  int links;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Requests per second, of all links together (default: ${DEFAULT-VALUE}).")
  int rate;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Time before the measurement (default: ${DEFAULT-VALUE}).")
  int warmUp;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "20",
      description = "Time that is measured (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the cards and amounts drawn (default: ${DEFAULT-VALUE}).")
  long seed;

  @Option(names = "--report", paramLabel = "FILE.html", description = "Write a page with charts.")
  Path report;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Schedule schedule =
        new Schedule(
            within("--links", links, 1, LINKS_MAX),
            within("--rate", rate, 1, RATE_MAX),
            within("--warm-up", warmUp, 0, SECONDS_MAX),
            within("--seconds", seconds, 1, SECONDS_MAX));
    InetSocketAddress address = link.address();
    Dialect dialect = wire.dialect();
    require(
        Files.isRegularFile(cards),
        "there is no file " + cards + ": name the file of the test cards with --cards");
    if (report != null && !Files.isDirectory(report.toAbsolutePath().getParent())) {
      throw usage("--report must name a file in a folder that exists");
    }
    List<TestCard> all = TestCardFile.read(cards, form.get());
    Kind kind =
        new Kind(
            "cards drive",
            Map.of(
                "links",
                "" + links,
                "rate",
                "" + rate,
                "cards",
                "" + all.size(),
                "tls",
                "" + (link.tls != null)));
    comparison.check(kind);
    String bin = bin(all.get(0));
    return comparison.run(
        kind,
        isJson() ? context.err() : context.out(),
        metrics -> run(schedule, address, dialect, all, bin, metrics));
  }

  private int run(
      Schedule schedule,
      InetSocketAddress address,
      Dialect dialect,
      List<TestCard> all,
      String bin,
      Map<Metric, Double> metrics)
      throws IOException {
    Instant now = context.clock().instant();
    CardTraffic traffic = new CardTraffic(all, bin, new Random(seed), now, purchase -> {});
    DriveFigures figures =
        new Driver(schedule, traffic, System::nanoTime, context.err()::println)
            .run(address, link.clientTls(), dialect, now);
    printJson(figures.json());
    figures.lines().forEach(this::print);
    if (report != null) {
      Files.writeString(report, figures.html());
    }
    metrics.put(Metric.rate("responses_per_s", false), figures.responsesPerSecond());
    metrics.put(Metric.time("p50_ms", RESOLUTION_MS), figures.latencyMs(50));
    metrics.put(Metric.time("p99_ms", RESOLUTION_MS), figures.latencyMs(99));
    return figures.isSound() ? DONE : REFUSED;
  }

  /** An acquirer other than the card's issuer, since on-us requests are declined. */
  private String bin(TestCard card) {
    if (acquirer != null) {
      require(acquirer.matches("[0-9]{6,8}"), "--acquirer takes a BIN of 6 to 8 digits");
      return acquirer;
    }
    Tables tables =
        new Catalogue(context.connect().apply(connection))
            .latest(Set.of(TableName.MEMBERS, TableName.BINS, TableName.LINKS));
    String issuer =
        tables
            .bins()
            .find(card.number().substring(0, BinRange.DIGITS_MAX))
            .map(BinRange::member)
            .orElse("");
    return tables.links().stream()
        .filter(LinkRow::isAcquirer)
        .filter(
            row ->
                row.certificate().isEmpty() == (link.tls == null) && !row.member().equals(issuer))
        .flatMap(row -> tables.bins().firstOf(row.member()).stream())
        .findFirst()
        .orElseThrow(
            () ->
                usage(
                    "the table links admits no acquirer for these cards: load it, or use --acquirer"));
  }
}

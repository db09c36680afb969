package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.Tool;
import io.tallystick.load.report.CapacityPage;
import io.tallystick.load.report.RunPage;
import io.tallystick.node.crypto.NativeCrypto;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code load}. Exit codes: 0 transfers settled and every request was answered; 1 none
 * settled, some requests were not answered or with an unexpected status, or a rate was not held; 2
 * wrong usage, 3 the server cannot be reached or started.
 */
@Command(
    name = "tallystick load-test",
    abbreviateSynopsis = true,
    description = "Measure a server under load; without --url a temporary node.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:transfers settled, and every request was answered",
      "1:no transfer settled, a request had no response, --rate was not sustained, or the run is"
          + " worse than --baseline",
      "2:wrong usage",
      "3:no server"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./tallystick load-test --seconds 20",
      "  ./tallystick load-test --scenario json-single --connections 64 --seconds 60 \\",
      "      --report load.html"
    })
public final class DriverCommand extends Tool {
  private static final int DONE = 0;
  private static final int NOT_CLEAN = 1;

  private static final int UNREACHABLE = 3;
  private static final int SETUP_CONNECTIONS = 2;
  private static final double LATENCY_RESOLUTION_MS = 0.1;

  @Mixin DriverOptions options = new DriverOptions();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help.")
  boolean help;

  @Override
  protected PrintWriter progress() {
    return options.json ? err() : out();
  }

  @Override
  public Integer call() {
    PrintWriter err = err();
    long seed = options.seed == null ? System.currentTimeMillis() : options.seed;
    try {
      String problem = options.problem();
      if (problem != null) {
        err.println(problem);
        return WRONG_USAGE;
      }
      options.comparison.check(options.kind());
      return options.url == null ? runOwn(seed) : run(seed);
    } catch (SSLException e) {
      err.println(
          "no TLS connection to "
              + options.url
              + ": "
              + e.getMessage()
              + ". --tls DIR takes the server's ca.crt, and tls.crt and tls.key if it requires a"
              + " client certificate.");
      return UNREACHABLE;
    } catch (IOException e) {
      err.println(
          (options.url == null
                  ? "no node could be started: "
                  : "no answer from " + options.url + ": ")
              + e.getMessage());
      return UNREACHABLE;
    } catch (TallystickException e) {
      report(e);
      return options.url == null ? UNREACHABLE : NOT_CLEAN;
    }
  }

  private int runOwn(long seed) throws IOException {

    int nodes = options.nodes();
    say(nodes == 1 ? "starting a node for this run" : "starting " + nodes + " nodes for this run");
    try (OwnServer server = new OwnServer(root, seed)) {
      server.start(options);
      return options.serve ? serve() : run(seed);
    }
  }

  /** Ends with this process, whose shutdown removes the nodes. */
  private int serve() {
    out()
        .println(
            "Ctrl-C stops and removes the nodes. Options for gatling: --url "
                + options.url
                + (options.key == null ? "" : " --key " + options.key)
                + (options.tls == null ? "" : " --tls " + options.tls));
    out().flush();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    return DONE;
  }

  private int run(long seed) throws IOException {
    RequestSigner signer = options.key == null ? null : signer(KeyFile.read(options.key));

    ServerMeter meter = ServerMeter.of(options.serverPid, options.url.getHost(), options.port());
    int ledger = prepare(signer);
    Kind kind = options.kind();
    AtomicLong nextSeed = new AtomicLong(seed);
    try (ServerView view = new ServerView(options.url, options.certificates(), signer)) {
      Run run = new Run(options, signer, ledger, meter, view, progress());
      return options.comparison.run(
          kind, progress(), figures -> runOnce(run, nextSeed.getAndIncrement(), figures));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NOT_CLEAN;
    }
  }

  /** The driver's own signatures must cost little; the Java client signs as in an application. */
  private RequestSigner signer(SigningKey key) {
    return options.scenario.usesClient() ? new RequestSigner(key) : NativeCrypto.get().signer(key);
  }

  private int runOnce(Run run, long seed, Map<Metric, Double> compared) {
    if (options.findCapacity) {
      return findCapacity(
          seed,
          step -> CapacitySearch.Measured.of(new RunReport(options, seed, run.run(step))),
          compared);
    }
    RunReport report = new RunReport(options, seed, run.run(seed));
    ObjectNode figures = report.json();
    new Summary(figures, progress()).print();
    compared.put(
        Metric.rate("transfers_per_s", !options.open()),
        figures.path("transfers_per_s").asDouble());
    if (figures.hasNonNull("p99_ms")) {
      compared.put(Metric.time("p50_ms", LATENCY_RESOLUTION_MS), figures.path("p50_ms").asDouble());
      compared.put(Metric.time("p99_ms", LATENCY_RESOLUTION_MS), figures.path("p99_ms").asDouble());
    }
    List<String> problems = report.problems();
    problems.forEach(problem -> err().println("no success: " + problem));
    return finish(figures, new RunPage(figures).html(), problems.isEmpty());
  }

  /** Runs a capacity search with the given load. Returns the exit code. */
  int findCapacity(long seed, CapacitySearch.Load load, Map<Metric, Double> compared) {
    ObjectNode found = new CapacitySearch(options, load, progress()).run(seed);
    if (found.has("capacity_per_s")) {
      compared.put(Metric.rate("capacity_per_s", true), found.path("capacity_per_s").asDouble());
    }
    return finish(found, new CapacityPage(found).html(), found.has("capacity_per_s"));
  }

  /** Prints and writes the requested results. */
  private int finish(JsonNode figures, String page, boolean clean) {
    if (options.json) {
      out().println(figures.toPrettyString());
    }
    boolean written = options.report == null || writePage(page);
    return written && clean ? DONE : NOT_CLEAN;
  }

  private boolean writePage(String page) {
    try {
      Files.writeString(options.report, page);
      say("page with charts: " + options.report.toAbsolutePath());
      return true;
    } catch (IOException e) {
      err().println("the page cannot be written to " + options.report + ": " + e);
      return false;
    }
  }

  private int prepare(RequestSigner signer) throws IOException {
    int ledger;
    try (JsonClient client = setupClient(signer)) {
      ledger = new Setup(client).ledger(options.ledger);
    }
    if (!options.noSetup) {
      long start = System.nanoTime();
      Setup.accountsInParallel(
          () -> setupClient(signer),
          options.scenario,
          options.ledger,
          options.accounts(),
          SETUP_CONNECTIONS);
      say("%,d accounts ready after %,d ms", options.accounts(), Waiting.msSince(start));
    }
    return ledger;
  }

  private JsonClient setupClient(RequestSigner signer) {
    return new JsonClient(
        options.url,
        options.certificates(),
        signer,
        TimeUnit.SECONDS.toMillis(options.graceSeconds));
  }
}

package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.report.CapacityPage;
import io.tallystick.load.report.RunPage;
import io.tallystick.node.crypto.NativeCrypto;
import io.tallystick.options.WrongUsage;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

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
public final class DriverCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int NOT_CLEAN = 1;
  private static final int WRONG_USAGE = 2;
  private static final int UNREACHABLE = 3;
  private static final int SETUP_CONNECTIONS = 2;
  private static final double LATENCY_RESOLUTION_MS = 0.1;

  @Mixin DriverOptions options = new DriverOptions();
  @Spec CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help.")
  boolean help;

  @Option(names = "--root", hidden = true, defaultValue = ".", description = "The checkout.")
  Path root;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    long seed = options.seed == null ? System.currentTimeMillis() : options.seed;
    try {
      String problem = options.problem();
      if (problem != null) {
        err.println(problem);
        return WRONG_USAGE;
      }
      options.comparison.check(options.kind());
      return options.url == null ? runOwn(seed, out, err) : run(seed, out, err);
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
      err.println(e.code() + ": " + e.getMessage());
      return options.url == null ? UNREACHABLE : NOT_CLEAN;
    } finally {
      out.flush();
      err.flush();
    }
  }

  private int runOwn(long seed, PrintWriter out, PrintWriter err) throws IOException {
    PrintWriter people = options.json ? err : out;
    int nodes = options.nodes();
    people.println(
        nodes == 1 ? "starting a node for this run" : "starting " + nodes + " nodes for this run");
    people.flush();
    try (OwnServer server = new OwnServer(root, seed)) {
      server.start(options);
      return options.serve ? serve(out) : run(seed, out, err);
    }
  }

  /** Ends with this process, whose shutdown removes the nodes. */
  private int serve(PrintWriter out) {
    out.println(
        "Ctrl-C stops and removes the nodes. Options for gatling: --url "
            + options.url
            + (options.key == null ? "" : " --key " + options.key)
            + (options.tls == null ? "" : " --tls " + options.tls));
    out.flush();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    return DONE;
  }

  private int run(long seed, PrintWriter out, PrintWriter err) throws IOException {
    RequestSigner signer = options.key == null ? null : signer(KeyFile.read(options.key));
    PrintWriter people = options.json ? err : out;
    ServerMeter meter = ServerMeter.of(options.serverPid, options.url.getHost(), options.port());
    int ledger = prepare(signer, people);
    Kind kind = options.kind();
    AtomicLong nextSeed = new AtomicLong(seed);
    try (ServerView view = new ServerView(options.url, options.certificates(), signer)) {
      Run run = new Run(options, signer, ledger, meter, view, people);
      return options.comparison.run(
          kind, people, figures -> runOnce(run, nextSeed.getAndIncrement(), figures, out, err));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NOT_CLEAN;
    }
  }

  /** The driver's own signatures must cost little; the Java client signs as in an application. */
  private RequestSigner signer(SigningKey key) {
    return options.scenario.usesClient() ? new RequestSigner(key) : NativeCrypto.get().signer(key);
  }

  private int runOnce(
      Run run, long seed, Map<Metric, Double> compared, PrintWriter out, PrintWriter err) {
    if (options.findCapacity) {
      return findCapacity(
          seed,
          step -> CapacitySearch.Measured.of(new RunReport(options, seed, run.run(step))),
          compared,
          out,
          err);
    }
    RunReport report = new RunReport(options, seed, run.run(seed));
    ObjectNode figures = report.json();
    new Summary(figures, options.json ? err : out).print();
    compared.put(
        Metric.rate("transfers_per_s", !options.open()),
        figures.path("transfers_per_s").asDouble());
    if (figures.hasNonNull("p99_ms")) {
      compared.put(Metric.time("p50_ms", LATENCY_RESOLUTION_MS), figures.path("p50_ms").asDouble());
      compared.put(Metric.time("p99_ms", LATENCY_RESOLUTION_MS), figures.path("p99_ms").asDouble());
    }
    List<String> problems = report.problems();
    problems.forEach(problem -> err.println("no success: " + problem));
    return finish(figures, new RunPage(figures).html(), problems.isEmpty(), out, err);
  }

  /** Runs a capacity search with the given load. Returns the exit code. */
  int findCapacity(
      long seed,
      CapacitySearch.Load load,
      Map<Metric, Double> compared,
      PrintWriter out,
      PrintWriter err) {
    ObjectNode found = new CapacitySearch(options, load, options.json ? err : out).run(seed);
    if (found.has("capacity_per_s")) {
      compared.put(Metric.rate("capacity_per_s", true), found.path("capacity_per_s").asDouble());
    }
    return finish(found, new CapacityPage(found).html(), found.has("capacity_per_s"), out, err);
  }

  /** Prints and writes the requested results. */
  private int finish(
      JsonNode figures, String page, boolean clean, PrintWriter out, PrintWriter err) {
    if (options.json) {
      out.println(figures.toPrettyString());
    }
    boolean written = options.report == null || writePage(page, options.json ? err : out, err);
    return written && clean ? DONE : NOT_CLEAN;
  }

  private boolean writePage(String page, PrintWriter people, PrintWriter err) {
    try {
      Files.writeString(options.report, page);
      people.println("page with charts: " + options.report.toAbsolutePath());
      return true;
    } catch (IOException e) {
      err.println("the page cannot be written to " + options.report + ": " + e);
      return false;
    }
  }

  private int prepare(RequestSigner signer, PrintWriter people) throws IOException {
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
      people.printf(
          "%,d accounts ready after %,d ms%n",
          options.accounts(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      people.flush();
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

  /** Runs the command. {@code out} receives the figures, {@code err} progress and failures. */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = new CommandLine(new DriverCommand());
    line.setOut(out);
    line.setErr(err);
    WrongUsage.reportBriefly(line);
    return line.execute(arguments);
  }
}

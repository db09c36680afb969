package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.baseline.Kind;
import io.tallystick.baseline.Metric;
import io.tallystick.load.process.RunFolder;
import io.tallystick.load.process.Tool;
import io.tallystick.load.report.CapacityPage;
import io.tallystick.load.report.RunPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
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
      return options.startsNodes() ? runOwn(seed) : run(Target.of(options), seed);
    } catch (SSLException e) {
      err.println(
          "no TLS connection to "
              + urls()
              + ": "
              + e.getMessage()
              + ". --tls DIR takes the server's ca.crt, and tls.crt and tls.key if it requires a"
              + " client certificate.");
      return UNREACHABLE;
    } catch (IOException e) {
      err.println(
          (options.startsNodes() ? "no node could be started: " : "no answer from " + urls() + ": ")
              + e.getMessage());
      return UNREACHABLE;
    } catch (TallystickException e) {
      report(e);
      return options.startsNodes() ? UNREACHABLE : NOT_CLEAN;
    }
  }

  private String urls() {
    return options.urls.stream().map(URI::toString).collect(Collectors.joining(", "));
  }

  private int runOwn(long seed) throws IOException {
    String driverOnly = System.getenv("TALLYSTICK_JAVA_OPTS");
    if (driverOnly != null && !driverOnly.isBlank()) {
      err()
          .println(
              "TALLYSTICK_JAVA_OPTS applies only to the driver; the temporary nodes take"
                  + " --node-java-options");
      err().flush();
    }
    int nodes = options.nodes();
    say(nodes == 1 ? "starting a node for this run" : "starting " + nodes + " nodes for this run");
    try (OwnServer server = new OwnServer(root, RunFolder.of(null, root, "load", seed))) {
      server.start(options, options.temporary.javaOptions());
      boolean spread = options.temporary.spread;
      return options.temporary.serve
          ? serve(server.connectionOptions(spread))
          : run(server.target(spread), seed);
    }
  }

  /** Ends with this process, whose shutdown removes the nodes. */
  private int serve(String connectionOptions) {
    out().println("Ctrl-C stops and removes the nodes. Options for gatling: " + connectionOptions);
    out().flush();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    return DONE;
  }

  private int run(Target target, long seed) throws IOException {
    Kind kind = options.kind();
    AtomicLong nextSeed = new AtomicLong(seed);
    try (Run run = new Run(options, target, progress())) {
      return options.comparison.run(
          kind, progress(), figures -> runOnce(run, nextSeed.getAndIncrement(), figures));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NOT_CLEAN;
    }
  }

  private int runOnce(Run run, long seed, Map<Metric, Double> compared) {
    if (options.findCapacity) {
      return findCapacity(seed, step -> CapacitySearch.Measured.of(run.report(step)), compared);
    }
    RunReport report = run.report(seed);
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
}

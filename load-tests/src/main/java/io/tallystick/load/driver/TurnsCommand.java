package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TallystickException;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.RunFolder;
import io.tallystick.load.process.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/**
 * {@code load-tests/by-turns --rounds}: two versions run side by side, and the load alternates
 * between them. Neither is suspended, so a cluster holds no elections and latencies are valid.
 */
@Command(name = "load-tests/by-turns")
public final class TurnsCommand extends Tool {
  private static final int FAILED = 1;

  /** Each turn opens new connections, whose handshakes are not measured. */
  private static final int LEAD_IN_SECONDS = 2;

  private static final int TURN_SECONDS = 5;

  /** A journal that is catching up would take CPU time from the other version's turn. */
  private static final int DRAIN_SECONDS = 60;

  @Option(names = "--old", required = true)
  Path old;

  @Option(names = "--rounds", required = true)
  int rounds;

  @Option(names = "--workload")
  List<String> workloads = new ArrayList<>();

  @Option(names = "--new-java-options", defaultValue = "")
  String newJavaOptions;

  @Option(names = "--json")
  boolean json;

  /** Options of {@code load-test} for every workload. */
  @Unmatched List<String> shared = new ArrayList<>();

  private long seed = System.currentTimeMillis();

  @Override
  protected PrintWriter progress() {
    return err();
  }

  @Override
  public Integer call() throws IOException {
    List<String> all = workloads.isEmpty() ? List.of("") : workloads;
    DriverOptions first = options(all.get(0));
    for (String workload : all) {
      String problem = problem(options(workload), first);
      if (problem != null) {
        err().println(problem);
        return WRONG_USAGE;
      }
    }
    List<String> ofNewer = new ArrayList<>(first.temporary.javaOptions());
    ofNewer.addAll(words(newJavaOptions));
    ArrayNode results = JsonNodeFactory.instance.arrayNode();
    try (OwnServer older = new OwnServer(old, RunFolder.of(null, root, "turns-old", seed));
        OwnServer newer = new OwnServer(root, RunFolder.of(null, root, "turns-new", seed))) {
      say("starting both versions");
      older.start(first, first.temporary.javaOptions());
      newer.start(first, ofNewer);
      for (String workload : all) {
        Turns turns = compare(workload, older, newer);
        results.add(turns.json());
        PrintWriter people = json ? err() : out();
        people.println(turns.table());
        people.flush();
      }
      return 0;
    } catch (TallystickException e) {
      report(e);
      return FAILED;
    } finally {
      if (json) {
        out().println(results.toPrettyString());
      }
    }
  }

  private static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
  }

  /** A workload's own options override the shared ones. */
  private DriverOptions options(String workload) {
    List<String> words = new ArrayList<>(shared);
    words.addAll(words(workload));
    DriverOptions options = new DriverOptions();
    new CommandLine(options)
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(words.toArray(String[]::new));
    options.quiet = true;
    return options;
  }

  private String problem(DriverOptions options, DriverOptions first) {
    if (rounds < 1) {
      return "--rounds must be 1 or more";
    }
    if (!options.startsNodes()
        || options.findCapacity
        || options.temporary.serve
        || options.report != null) {
      return "--url, --find-capacity, --serve and --report cannot be used by turns";
    }
    boolean sameNodes =
        options.nodes() == first.nodes()
            && options.byCertificate == first.byCertificate
            && options.temporary.startsSameAs(first.temporary)
            && (first.signed() || !options.signed())
            && (first.startsWithTls() || !options.startsWithTls());
    return sameNodes
        ? options.problem()
        : "all workloads run on the nodes of the first: compare those that require other nodes"
            + " separately";
  }

  private Turns compare(String workload, OwnServer older, OwnServer newer) throws IOException {
    DriverOptions options = options(workload);
    int seconds = options.seconds == null ? TURN_SECONDS : options.seconds;
    options.drainSeconds = DRAIN_SECONDS;
    options.seconds = Math.max(1, options.warmUpSeconds);
    options.warmUpSeconds = 0;
    turn("warm-up, old", options, older);
    turn("warm-up, new", options, newer);
    options.noSetup = true;
    options.seconds = seconds;
    options.warmUpSeconds = LEAD_IN_SECONDS;
    Turns turns = new Turns((String.join(" ", shared) + " " + workload).strip());
    for (int round = 1; round <= rounds; round++) {
      String name = "round " + round + " of " + rounds;
      // The order alternates, so that a steady drift of the machine favours neither.
      if (round % 2 == 1) {
        turns.add(turn(name + ", old", options, older), turn(name + ", new", options, newer));
      } else {
        JsonNode ofNewer = turn(name + ", new", options, newer);
        turns.add(turn(name + ", old", options, older), ofNewer);
      }
    }
    return turns;
  }

  private JsonNode turn(String name, DriverOptions options, OwnServer server) throws IOException {
    try (Run run =
        new Run(options, server.target(options.temporary.spread), new Interruption(), progress())) {
      RunReport report = run.report(seed++);
      List<String> problems = report.problems();
      Required.that(
          problems.isEmpty(), LoadError.TURN_FAILED, name + ": " + String.join("; ", problems));
      JsonNode figures = report.json();
      say(
          "%-20s %,10.0f transfers/s  p50 %s  p99 %s  HTTP %s",
          name,
          figures.path("transfers_per_s").asDouble(),
          Summary.ms(figures, "p50_ms"),
          Summary.ms(figures, "p99_ms"),
          figures.path("http_statuses"));
      return figures;
    }
  }
}

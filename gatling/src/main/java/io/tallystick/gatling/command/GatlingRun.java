package io.tallystick.gatling.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gatling.app.RunResult;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.baseline.Recording;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.run.Figures;
import io.tallystick.gatling.run.MeasuredSimulation;
import io.tallystick.load.common.RunVerdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a simulation once with Gatling. */
final class GatlingRun {
  private static final int DONE = 0;
  private static final int FAILED = 1;

  private final Class<? extends Simulation> simulation;
  private final Path results;
  private final Path folder;
  private final RunOutput output;
  private final Interruption interruption;
  private JsonNode json = MissingNode.getInstance();

  /**
   * @param results where Gatling writes its reports
   * @param folder for files of this command
   */
  GatlingRun(
      Class<? extends Simulation> simulation,
      Path results,
      Path folder,
      RunOutput output,
      Interruption interruption) {
    this.simulation = simulation;
    this.results = results;
    this.folder = folder;
    this.output = output;
    this.interruption = interruption;
  }

  Class<? extends Simulation> simulation() {
    return simulation;
  }

  /** The latest run's {@code run.json}; a missing node if it has no report. */
  JsonNode json() {
    return json;
  }

  Path folder() {
    return folder;
  }

  /**
   * Runs it, prints its figures and the report's location. Returns the exit code.
   *
   * @param nodes a client for each node whose metrics the report shows
   */
  int run(List<ApiClient> nodes, PrintWriter out, Recording recording) throws IOException {
    int code;
    int signalled;
    try {
      code = runAndReport(nodes, out, recording);
    } finally {
      signalled = interruption.runEnds();
      out.flush();
    }
    return signalled == 0 ? code : signalled;
  }

  private int runAndReport(List<ApiClient> nodes, PrintWriter out, Recording recording)
      throws IOException {
    Path file = folder.resolve("figures.json");
    Files.deleteIfExists(file);
    json = MissingNode.getInstance();
    System.setProperty(Figures.PROPERTY, file.toString());
    Engine engine = new Engine(simulation, results);
    RunWatch watch = new RunWatch(nodes, MeasuredSimulation.class.isAssignableFrom(simulation));
    LoggedErrors logged = new LoggedErrors();
    RunResult result;
    try (logged) {
      result = output.gatling(() -> engine.load(watch, interruption));
    }
    boolean cutShort = interruption.exitCode() != 0;
    if (cutShort && !watch.hasRequests()) {
      out.println("Cut short before a measured request had ended, so there is no report.");
      return FAILED;
    }
    // Without assertions Gatling prints none, which would fail for the missing part of the run.
    boolean passed =
        output.gatling(
            () -> engine.report(cutShort ? new RunResult(result.runId(), false) : result));
    RunLog log = RunLog.read(results.resolve(result.runId()));
    List<String> problems = new ArrayList<>();
    if (!cutShort) {
      problems.addAll(output.assertions(log, out));
      Optional<String> errors = log.errors().or(logged::summary);
      errors.ifPresent(found -> output.errors(found, out));
      errors.ifPresent(found -> problems.add("Gatling reports errors"));
      passed &= errors.isEmpty();
    }
    // Simulations of this module exclude their warm-up, and know how many transfers they settled.
    boolean hasOwn = Files.exists(file);
    String summary =
        hasOwn
            ? Figures.read(file).summary()
            : watch.plainFigures().addTo(recording, log.successesPerSecond());
    List<String> findings = hasOwn ? Figures.readInto(recording, file) : List.of();
    RunWatch.Seen seen = watch.addTo(recording);
    RunVerdict verdict = RunVerdict.of(problems, seen.ownCpu(), seen.stages());
    ReportAdditions additions =
        new ReportAdditions(summary, cutShort ? List.of() : findings, seen, verdict, cutShort);
    json = additions.write(log.folder(), recording);
    additions.print(log.folder(), out);
    return passed ? DONE : FAILED;
  }
}

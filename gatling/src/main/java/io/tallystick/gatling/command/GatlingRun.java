package io.tallystick.gatling.command;

import io.gatling.app.RunResult;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.baseline.Recording;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.run.Figures;
import io.tallystick.gatling.run.MeasuredSimulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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
    if (!cutShort) {
      output.assertions(log, out);
      Optional<String> errors = log.errors().or(logged::summary);
      errors.ifPresent(found -> output.errors(found, out));
      passed &= errors.isEmpty();
    }
    // Simulations of this module exclude their warm-up, and know how many transfers they settled.
    boolean hasOwn = Files.exists(file);
    String summary =
        hasOwn
            ? Figures.read(file).summary()
            : watch.plainFigures().addTo(recording, log.successesPerSecond());
    List<String> findings = hasOwn ? Figures.readInto(recording, file) : List.of();
    ReportAdditions additions =
        new ReportAdditions(
            summary, cutShort ? List.of() : findings, watch.addTo(recording), cutShort);
    additions.write(log.folder(), recording);
    additions.print(log.folder(), out);
    return passed ? DONE : FAILED;
  }
}

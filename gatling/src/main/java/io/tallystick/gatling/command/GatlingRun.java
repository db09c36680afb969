package io.tallystick.gatling.command;

import io.gatling.app.Gatling$;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.baseline.Metric;
import io.tallystick.gatling.run.Figures;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a simulation once with Gatling.
 *
 * @param results where Gatling writes its reports
 * @param folder for files of this command
 */
record GatlingRun(
    Class<? extends Simulation> simulation, Path results, Path folder, RunOutput output) {
  private static final int DONE = 0;
  private static final int FAILED = 1;
  private static final String REPORT_PAGE = "index.html";

  /** Runs it, prints a summary line and the report's location. Returns the exit code. */
  int run(PrintWriter out, Map<Metric, Double> values) throws IOException {
    Path file = folder.resolve("figures.json");
    Files.deleteIfExists(file);
    System.setProperty(Figures.PROPERTY, file.toString());
    Set<Path> older = reports();
    String description = "run " + UUID.randomUUID();
    String[] arguments = {
      "-s", simulation.getName(), "-rf", results.toString(), "-rd", description
    };
    LoggedErrors logged = new LoggedErrors();
    boolean passed;
    try (logged) {
      passed = output.gatling(() -> Gatling$.MODULE$.fromArgs(arguments)) == DONE;
    }
    // Gatling does not return its report's folder, and other processes may write reports there too.
    Optional<RunLog> log =
        reports().stream()
            .filter(report -> !older.contains(report))
            .map(RunLog::read)
            .filter(one -> one.description().equals(description))
            .findAny();
    if (log.isPresent()) {
      output.assertions(log.get(), out);
      Optional<String> errors = log.get().errors().or(logged::summary);
      errors.ifPresent(found -> output.errors(found, out));
      passed &= errors.isEmpty();
      out.println("report: " + log.get().folder().resolve(REPORT_PAGE));
    }
    // Simulations of this module exclude their warm-up, and know how many transfers they settled.
    if (Files.exists(file)) {
      publish(Figures.read(file), values, out);
    } else if (log.isPresent()) {
      publish(log.get().figures(), values, out);
    }
    out.flush();
    return passed ? DONE : FAILED;
  }

  private static void publish(Figures figures, Map<Metric, Double> values, PrintWriter out) {
    values.putAll(figures.values());
    out.println(figures.summary());
  }

  /** The folders of all finished reports. */
  private Set<Path> reports() throws IOException {
    if (!Files.isDirectory(results)) {
      return Set.of();
    }
    try (Stream<Path> folders = Files.list(results)) {
      return folders
          .filter(one -> Files.exists(one.resolve(REPORT_PAGE)))
          .collect(Collectors.toSet());
    }
  }
}

package io.tallystick.gatling.command;

import io.tallystick.gatling.command.AssertionResults.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import scala.Console;

/** The options for what the runs of one command print and write beside their reports. */
final class RunOutput {
  @Option(
      names = "--quiet",
      description = "Print only failures, and each run's summary and report path.")
  boolean quiet;

  @Option(
      names = "--junit",
      paramLabel = "FILE",
      description = "Write the assertions of all runs as JUnit XML.")
  Path junit;

  @Option(
      names = "--json",
      description = "Print each run's run.json, and everything else to standard error.")
  boolean json;

  private final List<Result> results = new ArrayList<>();
  private int runs;

  /** Removes the file of an earlier command, which a CI server would take for this one's. */
  void begin() throws IOException {
    if (junit != null) {
      if (Files.isDirectory(junit) || !Files.isDirectory(junit.toAbsolutePath().getParent())) {
        throw new IllegalArgumentException(
            "--junit must name a file in a folder that exists, not " + junit);
      }
      Files.deleteIfExists(junit);
    }
  }

  /** Runs Gatling. It prints through Scala's console, which its threads inherit. */
  <T> T gatling(Supplier<T> run) {
    if (quiet) {
      return Console.withOut(OutputStream.nullOutputStream(), run::get);
    }
    return json ? Console.withOut(System.err, run::get) : run.get();
  }

  /**
   * Reports the assertions of the next run. Gatling has printed them unless it was quiet.
   *
   * @return those that failed
   */
  List<String> assertions(RunLog run, PrintWriter out) {
    runs++;
    List<String> failed = new ArrayList<>();
    for (Result one : AssertionResults.of(run)) {
      add(one);
      if (!one.held()) {
        failed.add(one.assertion() + " (" + one.actual() + ")");
      }
    }
    if (quiet) {
      failed.forEach(one -> out.println("failed: " + one));
    }
    return failed;
  }

  /** Reports the {@link RunLog#errors errors} of that run as a failure. */
  void errors(String errors, PrintWriter out) {
    add(new Result("Gatling reports no errors", false, errors));
    out.println("failed: Gatling reports errors: " + errors);
  }

  private void add(Result result) {
    String name = runs == 1 ? result.assertion() : result.assertion() + " (run " + runs + ")";
    results.add(new Result(name, result.held(), result.actual()));
  }

  /** Writes the file with the reason why the runs did not begin, or did not end. */
  void aborted(String simulation, String reason) throws IOException {
    if (junit != null) {
      results.add(new Result("The runs begin and end", false, String.valueOf(reason)));
      JunitFile.write(junit, simulation, results);
    }
  }

  /** Writes the file. It shows a failure whenever the exit code does, also for a worse run. */
  void end(String simulation, int exitCode, List<String> objections) throws IOException {
    if (junit == null) {
      return;
    }
    if (exitCode != 0 && results.stream().allMatch(Result::held)) {
      String reason =
          objections.isEmpty() ? "exit code " + exitCode : String.join("; ", objections);
      results.add(new Result("The runs end and are not worse than the baseline", false, reason));
    }
    JunitFile.write(junit, simulation, results);
  }
}

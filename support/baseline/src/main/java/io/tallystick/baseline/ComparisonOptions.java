package io.tallystick.baseline;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options to repeat a measured run, save its figures, and compare them with earlier ones. */
public final class ComparisonOptions {
  private static final int RUNS_COMPARED = 3;
  private static final int RUNS_MAX = 100;
  private static final int DONE = 0;
  private static final int WORSE = 1;

  @Option(
      names = "--save",
      paramLabel = "RUN.json",
      description =
          "Save the median and spread of the runs as a baseline for later ones. Worse runs do not replace --baseline.")
  Path save;

  @Option(
      names = "--baseline",
      paramLabel = "RUN.json",
      description =
          "Compare with runs saved by --save; the exit code is 1 if the new ones are worse."
              + " Refuses a baseline of another command or with other parameters before it starts.")
  Path baseline;

  @Option(
      names = "--worse",
      paramLabel = "PERCENT",
      defaultValue = "10",
      description =
          "How much worse than --baseline a median may be (default: ${DEFAULT-VALUE}). Fails only"
              + " if each median is also outside the other's spread.")
  double worsePercent;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      description = "Number of runs (default: 3 with --save or --baseline, else 1).")
  Integer repeat;

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec;

  private Optional<SavedRuns> earlier = Optional.empty();
  private final List<String> objections = new ArrayList<>();

  public interface MeasuredRun {
    /**
     * Runs and measures.
     *
     * @param figures receives the figures
     * @return the exit code; if it is not 0, nothing is repeated, saved or compared
     */
    int run(Map<Metric, Double> figures) throws IOException, InterruptedException;
  }

  public interface RecordedRun {
    /** As {@link MeasuredRun#run}. */
    int run(Recording recording) throws IOException, InterruptedException;
  }

  record Ended(int code, Recording recording) {}

  interface NextRun {
    Ended run() throws IOException, InterruptedException;
  }

  /**
   * Checks the options before the start.
   *
   * @throws ParameterException if they do not fit this kind of run
   */
  public void check(Kind kind) {
    check(kind, Set.of());
  }

  /**
   * The same for a command whose files of 0.6 may lack some parameters. Such a file is compared
   * with a warning.
   */
  public void check(Kind kind, Set<String> unsavedIn06) {
    if (repeat != null && (repeat < 1 || repeat > RUNS_MAX)) {
      throw wrong("--repeat takes 1 to " + RUNS_MAX);
    }
    if (!(worsePercent >= 0)) {
      throw wrong("--worse takes a percentage of 0 or more");
    }
    if (save != null && !Files.isDirectory(save.toAbsolutePath().getParent())) {
      throw wrong("--save must name a file in a folder that exists, not " + save);
    }
    if (baseline == null) {
      return;
    }
    try {
      SavedRuns saved = SavedRuns.read(baseline);
      Map<String, String> known = new TreeMap<>(kind.parameters());
      for (String name : unsavedIn06) {
        boolean unsaved =
            saved.recorded().isEmpty() && !saved.kind().parameters().containsKey(name);
        if (unsaved && known.remove(name) != null) {
          spec.commandLine()
              .getErr()
              .printf("warning: --baseline %s does not record its %s%n", baseline, name);
        }
      }
      List<String> differences = new Kind(kind.command(), known).differences(saved.kind());
      if (!differences.isEmpty()) {
        throw wrong(
            "--baseline " + baseline + " cannot be compared: " + String.join(", ", differences));
      }
      if (saved.figures().isEmpty()) {
        throw wrong("--baseline " + baseline + " has no figures: record it again with --save");
      }
      earlier = Optional.of(saved);
    } catch (NoSuchFileException e) {
      throw wrong("--baseline " + baseline + ": there is no such file");
    } catch (IOException e) {
      throw wrong("--baseline " + baseline + " cannot be read: " + e.getMessage());
    }
  }

  private ParameterException wrong(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }

  /** The baseline's server details; empty without a baseline. Call {@link #check} first. */
  public Optional<Map<String, String>> baselineServer() {
    return earlier.map(SavedRuns::server);
  }

  /** Whether anything is printed after the last run. */
  public boolean hasConclusion() {
    return save != null || baseline != null || runs() > 1;
  }

  /** Whether the spread of several runs will be saved or compared. */
  public boolean judgesSpread() {
    return (save != null || baseline != null) && runs() > 1;
  }

  /** Why {@link #run} found the runs worse or not comparable, one sentence for each figure. */
  public List<String> objections() {
    return List.copyOf(objections);
  }

  private int runs() {
    return repeat != null ? repeat : save != null || baseline != null ? RUNS_COMPARED : 1;
  }

  /**
   * Performs the requested number of runs, then saves and compares them.
   *
   * @param out for people
   * @return the exit code: that of a failed run, or 1 if the runs are worse than the baseline or
   *     lack one of its figures
   */
  public int run(Kind kind, PrintWriter out, MeasuredRun run)
      throws IOException, InterruptedException {
    return runRecorded(
        kind,
        out,
        recording -> {
          Map<Metric, Double> figures = new LinkedHashMap<>();
          int code = run.run(figures);
          figures.forEach(recording::figure);
          return code;
        });
  }

  /** The same for runs that {@code --merge} can merge, and that describe their server. */
  public int runRecorded(Kind kind, PrintWriter out, RecordedRun run)
      throws IOException, InterruptedException {
    return judge(
        kind,
        runs(),
        out,
        () -> {
          Recording recording = new Recording();
          return new Ended(run.run(recording), recording);
        });
  }

  int judge(Kind kind, int runs, PrintWriter out, NextRun next)
      throws IOException, InterruptedException {
    List<Recording> recorded = new ArrayList<>();
    for (int number = 1; number <= runs; number++) {
      if (runs > 1) {
        out.printf("run %d of %d%n", number, runs);
        out.flush();
      }
      Ended run = next.run();
      if (run.code() != DONE) {
        if (save != null) {
          out.println("not saved: only runs that have passed go into " + save);
          out.flush();
        }
        return run.code();
      }
      recorded.add(run.recording());
    }
    int code = saveAndCompare(kind, recorded, out);
    out.flush();
    return code;
  }

  private int saveAndCompare(Kind kind, List<Recording> recorded, PrintWriter out)
      throws IOException {
    Map<Metric, List<Double>> values = new LinkedHashMap<>();
    for (Recording run : recorded) {
      run.values()
          .forEach(
              (metric, value) ->
                  values.computeIfAbsent(metric, key -> new ArrayList<>()).add(value));
    }
    Map<Metric, Spread> spreads = new LinkedHashMap<>();
    values.forEach((metric, all) -> spreads.put(metric, Spread.of(all)));
    Optional<String> problem = whyNotComparable(spreads.keySet());
    if (problem.isPresent()) {
      objections.add(problem.get());
      out.println(problem.get());
      return WORSE;
    }
    Comparison table = new Comparison(spreads, out);
    if (earlier.isPresent()) {
      for (String difference : earlier.get().serverDifferences(recorded.get(0).server)) {
        out.println("warning: the baseline had another server: " + difference);
      }
      objections.addAll(table.with(earlier.get(), worsePercent));
    }
    boolean worse = !objections.isEmpty();
    if (save != null && worse && Files.exists(save) && Files.isSameFile(save, baseline)) {
      // Otherwise a second try of the same build would pass.
      out.println("not saved: a worse run does not replace its baseline");
    } else if (save != null) {
      Map<String, Spread> named = new LinkedHashMap<>();
      spreads.forEach((metric, spread) -> named.put(metric.name(), spread));
      new SavedRuns(kind, recorded.size(), named, recorded).write(save);
      out.println("saved: " + save);
    }
    if (earlier.isEmpty() && recorded.size() > 1) {
      table.show();
    }
    return worse ? WORSE : DONE;
  }

  /** A figure that was not measured would pass whatever the runs did. */
  private Optional<String> whyNotComparable(Set<Metric> measured) {
    if (measured.isEmpty() && (save != null || baseline != null)) {
      return Optional.of("the runs measured nothing, so they cannot be saved or compared");
    }
    if (earlier.isEmpty()) {
      return Optional.empty();
    }
    Set<String> missing = new TreeSet<>(earlier.get().figures().keySet());
    measured.forEach(metric -> missing.remove(metric.name()));
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of("the runs lack the baseline's figures: " + String.join(", ", missing));
  }
}

package io.tallystick.baseline;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The option that merges the saved runs of generators which loaded one ledger at the same time. The
 * first runs of all files become the first merged run, and so on, so the result has a spread too.
 */
public final class MergeOptions {
  /** A parameter of merged runs, so that they are compared only with as many generators. */
  private static final String GENERATORS = "generators";

  /** With less time in common, the sum of the rates is clearly more than the server ever got. */
  private static final double TOGETHER_PERCENT_MIN = 80;

  private static final double PERCENT = 100;

  @Option(
      names = "--merge",
      arity = "1..*",
      paramLabel = "RUN.json",
      description =
          "Do not run. Merge the runs that simultaneous generators saved with --save: their rates"
              + " and histograms are added. The result can be saved and compared.")
  List<Path> files = new ArrayList<>();

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec;

  /** A merged run, and the generators' runs in the order of the files. */
  public record Merged(Kind kind, Recording all, List<Recording> parts, Optional<String> warning) {}

  private final List<Merged> merged = new ArrayList<>();

  public boolean isGiven() {
    return !files.isEmpty();
  }

  /** The runs that {@link #run} has merged. */
  public List<Merged> merged() {
    return List.copyOf(merged);
  }

  /**
   * Merges the files, prints the result, and saves and compares it.
   *
   * @return the exit code, as {@link ComparisonOptions#run}
   * @throws ParameterException if the files cannot be merged
   */
  public int run(ComparisonOptions comparison, PrintWriter out)
      throws IOException, InterruptedException {
    return run(comparison, out, "");
  }

  /** The same, but only for files whose {@link Kind#command} begins with a prefix. */
  public int run(ComparisonOptions comparison, PrintWriter out, String commandPrefix)
      throws IOException, InterruptedException {
    if (files.size() < 2) {
      throw wrong("--merge takes the files of at least two generators");
    }
    if (comparison.repeat != null) {
      throw wrong("--repeat cannot be combined with --merge: the files determine the runs");
    }
    List<SavedRuns> saved = files.stream().map(this::read).toList();
    String command = saved.get(0).kind().command();
    if (!command.startsWith(commandPrefix)) {
      throw wrong(
          "--merge " + files.get(0) + " has runs of " + command + ": merge them with that command");
    }
    requireAlike(saved);
    requireDistinct(saved);
    Kind kind = withGenerators(saved);
    comparison.check(kind);
    out.printf(
        "%s, merged from %s generators%n", kind.command(), kind.parameters().get(GENERATORS));
    for (int i = 1; i < saved.size(); i++) {
      for (String difference : saved.get(i).serverDifferences(saved.get(0).server())) {
        out.printf("warning: %s names another server: %s%n", files.get(i), difference);
      }
    }
    int runs = saved.get(0).runs();
    List<List<Recording>> rounds = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      int index = run;
      rounds.add(saved.stream().map(one -> one.recorded().get(index)).toList());
    }
    Iterator<List<Recording>> next = rounds.iterator();
    return comparison.judge(kind, runs, out, () -> merge(kind, next.next(), out));
  }

  private ComparisonOptions.Ended merge(Kind kind, List<Recording> round, PrintWriter out) {
    Recording all = Recording.merge(round);
    out.println(summary(all));
    long longestMs = round.stream().mapToLong(one -> one.toMs - one.fromMs).max().orElse(0);
    double together = longestMs <= 0 ? PERCENT : (all.toMs - all.fromMs) * PERCENT / longestMs;
    String overlap =
        String.format(
            Locale.ROOT,
            "warning: by their clocks, the generators ran together for %.0f %% of this run, so the"
                + " sum of their rates may be too high. Start them at the same time, or run longer",
            together);
    Optional<String> warning =
        together < TOGETHER_PERCENT_MIN ? Optional.of(overlap) : Optional.empty();
    warning.ifPresent(out::println);
    merged.add(new Merged(kind, all, round, warning));
    return new ComparisonOptions.Ended(0, all);
  }

  private static String summary(Recording run) {
    String figures =
        run.figures.values().stream()
            .map(one -> one.metric().name() + ' ' + Comparison.number(one.value()))
            .collect(Collectors.joining(", "));
    String failures =
        run.failures.entrySet().stream()
            .map(one -> String.format(Locale.ROOT, "%s %,d", one.getKey(), one.getValue()))
            .collect(Collectors.joining(", "));
    return figures + (failures.isEmpty() ? "; none failed" : "; failed: " + failures);
  }

  private SavedRuns read(Path file) {
    SavedRuns saved;
    try {
      saved = SavedRuns.read(file);
    } catch (NoSuchFileException e) {
      throw wrong("--merge " + file + ": there is no such file");
    } catch (IOException e) {
      throw wrong("--merge " + file + " cannot be read: " + e.getMessage());
    }
    if (saved.kind().parameters().containsKey("find-capacity")) {
      throw wrong(
          "--merge "
              + file
              + " has a capacity search, and the searches of several generators cannot be added. Run each generator with the same --rate instead");
    }
    if (saved.recorded().isEmpty()
        || saved.recorded().size() != saved.runs()
        || !saved.recorded().stream().allMatch(Recording::merges)) {
      throw wrong(
          "--merge "
              + file
              + " has no histograms, and percentiles cannot be averaged. Run each generator"
              + " again with --save of this release; the file still works as --baseline");
    }
    return saved;
  }

  private void requireAlike(List<SavedRuns> saved) {
    SavedRuns first = saved.get(0);
    for (int i = 1; i < saved.size(); i++) {
      List<String> differences =
          new ArrayList<>(ofOne(saved.get(i).kind()).differences(ofOne(first.kind())));
      if (saved.get(i).runs() != first.runs()) {
        differences.add(saved.get(i).runs() + " runs instead of " + first.runs());
      }
      if (!differences.isEmpty()) {
        throw wrong(
            String.format(
                "--merge %s does not fit %s: %s. Give every generator the same options",
                files.get(i), files.get(0), String.join(", ", differences)));
      }
    }
  }

  private void requireDistinct(List<SavedRuns> saved) {
    Map<String, Path> seen = new HashMap<>();
    for (int i = 0; i < saved.size(); i++) {
      for (String source : saved.get(i).recorded().get(0).sources) {
        Path other = seen.put(source, files.get(i));
        if (other != null) {
          throw wrong(
              "--merge " + other + " and " + files.get(i) + " contain the same run: omit one");
        }
      }
    }
  }

  private static Kind ofOne(Kind kind) {
    Map<String, String> parameters = new TreeMap<>(kind.parameters());
    parameters.remove(GENERATORS);
    return new Kind(kind.command(), parameters);
  }

  private static Kind withGenerators(List<SavedRuns> saved) {
    Kind kind = saved.get(0).kind();
    int generators = saved.stream().mapToInt(one -> one.recorded().get(0).sources.size()).sum();
    Map<String, String> parameters = new TreeMap<>(kind.parameters());
    parameters.put(GENERATORS, Integer.toString(generators));
    return new Kind(kind.command(), parameters);
  }

  private ParameterException wrong(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }
}

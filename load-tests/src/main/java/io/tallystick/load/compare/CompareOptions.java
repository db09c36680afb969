package io.tallystick.load.compare;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Command-line options of the comparison. */
final class CompareOptions {
  private static final int REPEAT_MAX = 100;
  private static final int WARM_UP_S = 15;

  /** Three JVMs that share two cores need about 55 s to compile their code. */
  private static final int WARM_UP_REPLICATED_S = 60;

  @Option(
      names = "--seconds",
      defaultValue = "30",
      description = "Measured seconds of each run (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--warm-up",
      description =
          "Seconds of load before measuring, the same for every database (default: "
              + WARM_UP_S
              + "; for production-single "
              + WARM_UP_REPLICATED_S
              + ").")
  Integer warmUp;

  @Option(names = "--seed", description = "Seed of ids, accounts and amounts (default: the clock).")
  Long seed;

  @Option(
      names = "--data",
      description =
          "Folder for the runs' data; must not exist, and is removed in the end (default: one under"
              + " load-tests/target).")
  Path data;

  @Option(names = "--json", description = "Write the figures to standard output as JSON.")
  boolean json;

  @Option(
      names = "--only",
      split = ",",
      defaultValue = "batched-uniform,batched-hot,single-uniform,single-hot",
      description =
          "Workloads to run (default: ${DEFAULT-VALUE}). production-single compares three nodes with a primary and two standbys, over TLS with client certificates.")
  List<String> only = List.of();

  @Option(
      names = "--repeat",
      defaultValue = "1",
      description =
          "Runs of each workload, in alternating order; medians are shown (default:"
              + " ${DEFAULT-VALUE}).")
  int repeat;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Markdown file whose measured section 'compare' is replaced by these results.")
  Path report;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description = "Write a single HTML file with a chart.")
  Path page;

  /** Selected workloads, in the order of {@link Workload}. */
  List<Workload> workloads() {
    return Arrays.stream(Workload.values()).filter(one -> only.contains(one.word())).toList();
  }

  int warmUpSeconds(Workload workload) {
    if (warmUp != null) {
      return warmUp;
    }
    return workload.replicated() ? WARM_UP_REPLICATED_S : WARM_UP_S;
  }

  /** Describes an option that is out of range, or returns null. */
  String problem() {
    if (seconds < 1 || (warmUp != null && warmUp < 1) || repeat < 1 || repeat > REPEAT_MAX) {
      return "--seconds and --warm-up must be 1 or more, --repeat 1 … " + REPEAT_MAX;
    }
    for (String word : only) {
      if (Workload.of(word).isEmpty()) {
        return "--only takes "
            + Arrays.stream(Workload.values()).map(Workload::word).collect(Collectors.joining(", "))
            + ", not '"
            + word
            + "'";
      }
    }
    for (Path file : new Path[] {report, page}) {
      if (file != null && !Files.isDirectory(file.toAbsolutePath().getParent())) {
        return "--report and --page require files in existing folders, not " + file;
      }
    }
    return null;
  }

  /** The command line that repeats these runs. */
  String commandLine(long usedSeed) {
    return "load-tests/compare --seconds %s%s --repeat %s --only %s --seed %s"
        .formatted(
            seconds,
            warmUp == null ? "" : " --warm-up " + warmUp,
            repeat,
            String.join(",", only),
            usedSeed);
  }
}

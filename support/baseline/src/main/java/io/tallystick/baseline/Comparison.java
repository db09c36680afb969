package io.tallystick.baseline;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the figures of repeated runs, alone or beside a baseline's. */
final class Comparison {
  private static final int NAME_WIDTH_MIN = 20;

  private final Map<Metric, Spread> spreads;
  private final PrintWriter out;

  Comparison(Map<Metric, Spread> spreads, PrintWriter out) {
    this.spreads = spreads;
    this.out = out;
  }

  void show() {
    String row = nameColumn() + " %14s   %s%n";
    out.printf(row, "", "median", "spread");
    spreads.forEach(
        (metric, now) -> out.printf(row, metric.name(), number(now.median()), range(now)));
  }

  /** Returns a sentence for each figure that is worse by more than a percentage. */
  List<String> with(SavedRuns saved, double worsePercent) {
    List<String> objections = new ArrayList<>();
    List<String> doubts = new ArrayList<>();
    String row = nameColumn() + " %14s %-24s %14s %-24s %8s%s%n";
    out.printf(row, "", "baseline", "  spread", "now", "  spread", "worse", "");
    spreads.forEach(
        (metric, now) -> {
          Spread before = saved.figures().get(metric.name());
          if (before == null) {
            return;
          }
          double resolution = Math.max(metric.resolution(), saved.resolution(metric));
          String change =
              "%s is %s, the baseline's %s"
                  .formatted(metric.name(), number(now.median()), number(before.median()));
          String verdict = metric.judged() ? "" : "  not judged";
          if (now.isWorse(before, metric, worsePercent)) {
            boolean measurable = Math.abs(now.median() - before.median()) > resolution;
            verdict = measurable ? "  too much" : "  cannot tell";
            if (measurable) {
              objections.add(change);
            } else {
              doubts.add(change + doubt(metric, resolution));
            }
          }
          out.printf(
              row,
              metric.name(),
              number(before.median()),
              "  " + range(before),
              number(now.median()),
              "  " + range(now),
              String.format(Locale.ROOT, "%+.1f %%", now.worseThan(before, metric)),
              verdict);
        });
    doubts.forEach(doubt -> out.println("cannot tell whether it is worse: " + doubt));
    if (!objections.isEmpty()) {
      out.println("worse than the baseline by more than " + number(worsePercent) + " %");
    } else {
      out.println(
          "not worse than the baseline" + (doubts.isEmpty() ? "" : " in the other figures"));
    }
    return objections;
  }

  private static String doubt(Metric metric, double resolution) {
    return ", and a difference of up to "
        + number(resolution)
        + (resolution > metric.resolution()
            ? " is within the baseline's resolution. Save a new baseline, which is finer"
            : " is within the resolution");
  }

  private String nameColumn() {
    int longest = spreads.keySet().stream().mapToInt(one -> one.name().length()).max().orElse(0);
    return "%-" + Math.max(NAME_WIDTH_MIN, longest) + "s";
  }

  private static String range(Spread spread) {
    return number(spread.lowest()) + " … " + number(spread.highest());
  }

  static String number(double value) {
    return String.format(Locale.ROOT, value >= 1_000 ? "%,.0f" : "%,.2f", value)
        .replaceAll("(\\.\\d*?)0+$", "$1")
        .replaceAll("\\.$", "");
  }
}

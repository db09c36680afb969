package io.tallystick.queue.cli;

import io.tallystick.base.TerminalText;
import io.tallystick.queue.Solution;
import io.tallystick.queue.file.Results;
import io.tallystick.queue.file.Results.Result;
import io.tallystick.queue.file.Results.Totals;
import io.tallystick.queue.payments.PaymentQueue;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats results as a table, with amounts in minor units. */
final class ResultText {
  /** Largest scenario whose payment ids are listed. */
  private static final int LISTED_MAX = 20;

  private static final int NAME_MIN = 8;
  private static final int NAME_MAX = 40;

  private ResultText() {}

  static void print(Results results, PrintWriter out) {
    int width =
        results.all().stream()
            .mapToInt(result -> Math.min(NAME_MAX, result.scenario().name().length()))
            .reduce(NAME_MIN, Math::max);
    String row = "%-" + width + "s  %15s  %22s  %7s  %9s  %8s%n";
    out.printf(Locale.ROOT, row, "scenario", "settled", "value", "of all", "gap", "time");
    for (Result result : results.all()) {
      PaymentQueue queue = result.scenario().queue();
      Solution settlement = result.settlement();
      out.printf(
          Locale.ROOT,
          row,
          shortened(result.scenario().name()),
          count(settlement.selection().count(), queue.size()),
          "%,d".formatted(settlement.selection().value()),
          percent(settlement.selection().value(), queue.value()),
          settlement.optimal() ? "best" : "%.3f %%".formatted(100 * settlement.gap()),
          time(settlement.runMs()));
      if (queue.size() <= LISTED_MAX) {
        out.println("  settled: " + ids(result, true) + "; waiting: " + ids(result, false));
      }
    }
    Totals totals = results.totals();
    out.printf(
        Locale.ROOT,
        row,
        "all",
        count(totals.count(), totals.submittedCount()),
        "%,d".formatted(totals.value()),
        percent(totals.value(), totals.submittedValue()),
        totals.optimal() + " best",
        time(totals.runMs()));
  }

  private static String ids(Result result, boolean settled) {
    PaymentQueue queue = result.scenario().queue();
    String ids =
        IntStream.range(0, queue.size())
            .filter(payment -> result.settlement().selection().has(payment) == settled)
            .mapToObj(queue::id)
            .collect(Collectors.joining(", "));
    return ids.isEmpty() ? "none" : TerminalText.of(ids);
  }

  private static String count(long settled, long all) {
    return "%,d of %,d".formatted(settled, all);
  }

  private static String percent(long part, long all) {
    return all == 0 ? "" : "%.1f %%".formatted(100.0 * part / all);
  }

  private static String time(long ms) {
    return ms < 1_000 ? ms + " ms" : "%.1f s".formatted(ms / 1_000.0);
  }

  private static String shortened(String name) {
    String shown = TerminalText.of(name);
    return shown.length() <= NAME_MAX ? shown : shown.substring(0, NAME_MAX - 1) + "…";
  }
}

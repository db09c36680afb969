package io.tallystick.campaign.group;

import io.tallystick.campaign.bench.Markdown;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/** Writes a fault campaign's results as Markdown. */
final class GroupReport {
  private static final double[] PERCENTILES = {50, 90, 99, 99.9, 100};

  private final GroupResult result;

  GroupReport(GroupResult result) {
    this.result = result;
  }

  String text() {
    Markdown text = new Markdown();
    text.line(
        "`%s` (%d cores)%n",
        result.options().commandLine(result.seed()), Runtime.getRuntime().availableProcessors());
    addTotals(text);
    addFaults(text);
    addUnavailability(text);
    addRounds(text);
    text.verdict(result.findings(), "the first node's folder and the journal", result.verified());
    return text.toString();
  }

  /** The table for the testing page: for each fault the longest time without a response. */
  String summary() {
    Markdown text = new Markdown();
    long findings = result.findings().count();
    text.line(
        "`%s`:%n%,d rounds, %,d acknowledged rows, %s.%n",
        result.options().commandLine(result.seed()),
        result.rounds().size(),
        result.rowsChecked(),
        findings == 0 ? "none lost, duplicated or changed" : findings + " findings");
    text.line("| fault | rounds | longest time without a response, ms |%n|---|---:|---:|");
    byFault()
        .forEach(
            (name, rounds) ->
                text.line(
                    "| %s | %d | %,d |",
                    name,
                    rounds.size(),
                    sorted(rounds, GroupRound::unavailableMs)[rounds.size() - 1]));
    return text.toString();
  }

  /** The rounds of each fault, in the order in which faults are listed. */
  private Map<String, List<GroupRound>> byFault() {
    Map<String, List<GroupRound>> byFault = new LinkedHashMap<>();
    for (String name : GroupFaults.names()) {
      List<GroupRound> those =
          result.rounds().stream().filter(round -> round.fault().name().equals(name)).toList();
      if (!those.isEmpty()) {
        byFault.put(name, those);
      }
    }
    return byFault;
  }

  private void addTotals(Markdown text) {
    text.line("| what | count |%n|---|---:|");
    text.row("rounds", result.rounds().size());
    text.row("bodies sent", result.bodies());
    text.row("rows sent", result.rows());
    text.row("attempts with an unknown outcome", result.unknownOutcomes());
    result.answers().forEach((status, count) -> text.row("HTTP " + status, count));
    text.row("acknowledged rows checked", result.rowsChecked());
    text.row("stored records replayed", result.records());
    text.row("transfers settled", result.createdTransfers());
    text.row("**findings**", result.findings().count());
    text.line("");
  }

  private void addFaults(Markdown text) {
    text.line(
        "| fault | rounds | no response, ms (median, max) | recovery ms (median, max)"
            + " | catch-up ms (max) |%n|---|---:|---:|---:|---:|");
    byFault()
        .forEach(
            (name, rounds) ->
                text.line(
                    "| %s | %d | %s | %s | %,d |",
                    name,
                    rounds.size(),
                    Markdown.medianAndMax(sorted(rounds, GroupRound::unavailableMs)),
                    Markdown.medianAndMax(sorted(rounds, GroupRound::recoverMs)),
                    sorted(rounds, GroupRound::levelMs)[rounds.size() - 1]));
    text.line("");
  }

  private void addUnavailability(Markdown text) {
    Histogram gaps = new Histogram(3);
    Histogram bodies = new Histogram(3);
    for (GroupRound round : result.rounds()) {
      gaps.recordValue(round.unavailableMs());
      bodies.add(round.latencyMs());
    }
    text.line("| writes | p50 | p90 | p99 | p99.9 | max |%n|---|---:|---:|---:|---:|---:|");
    percentiles(text, "longest time without a response in each round, ms", gaps);
    percentiles(text, "from when a body was due until its response, ms", bodies);
    text.line("");
  }

  private static void percentiles(Markdown text, String what, Histogram histogram) {
    StringBuilder cells = new StringBuilder();
    for (double percentile : PERCENTILES) {
      cells.append(
          String.format(Locale.ROOT, " %,d |", histogram.getValueAtPercentile(percentile)));
    }
    text.line("| %s |%s", what, cells);
  }

  private void addRounds(Markdown text) {
    text.line("| round | fault | injected | no response, ms |%n|---:|---|---|---:|");
    result
        .rounds()
        .forEach(
            round ->
                text.line(
                    "| %d | %s | %s | %,d |",
                    round.number(),
                    round.fault().name(),
                    round.what().replace("|", "\\|"),
                    round.unavailableMs()));
    text.line("");
  }

  private static long[] sorted(List<GroupRound> rounds, ToLongFunction<GroupRound> time) {
    long[] times = rounds.stream().mapToLong(time).toArray();
    Arrays.sort(times);
    return times;
  }
}

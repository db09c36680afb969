package io.tallystick.campaign.group;

import io.tallystick.campaign.bench.Markdown;
import io.tallystick.campaign.history.Findings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * The results of a fault campaign, and their report in Markdown.
 *
 * @param answers HTTP statuses by number
 * @param rowsChecked acknowledged rows that were compared with the settled order
 * @param verified output of {@code verify} for the first node's folder and the journal
 */
record GroupReport(
    long seed,
    GroupOptions options,
    List<GroupRound> rounds,
    Findings findings,
    long bodies,
    long rows,
    long unknownOutcomes,
    Map<String, Long> answers,
    long rowsChecked,
    long records,
    long createdTransfers,
    String verified) {
  private static final double[] PERCENTILES = {50, 90, 99, 99.9, 100};

  /** Whether there are no findings. */
  boolean clean() {
    return findings.count() == 0 && rounds.size() == options.rounds;
  }

  String text() {
    Markdown text = new Markdown();
    text.line(
        "`%s` (%d cores)%n", options.commandLine(seed), Runtime.getRuntime().availableProcessors());
    addTotals(text);
    addFaults(text);
    addUnavailability(text);
    addRounds(text);
    text.verdict(findings, "the first node's folder and the journal", verified);
    return text.toString();
  }

  /** The table for the testing page: for each fault the longest time without a response. */
  String summary() {
    Markdown text = new Markdown();

    text.line(
        "`%s`:%n%,d rounds, %,d acknowledged rows, %s.%n",
        options.commandLine(seed),
        rounds.size(),
        rowsChecked,
        findings.count() == 0
            ? "none lost, duplicated or changed"
            : findings.count() + " findings");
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
          rounds.stream().filter(round -> round.fault().name().equals(name)).toList();
      if (!those.isEmpty()) {
        byFault.put(name, those);
      }
    }
    return byFault;
  }

  private void addTotals(Markdown text) {
    text.line("| what | count |%n|---|---:|");
    text.row("rounds", rounds.size());
    text.row("bodies sent", bodies);
    text.row("rows sent", rows);
    text.row("attempts with an unknown outcome", unknownOutcomes);
    answers.forEach((status, count) -> text.row("HTTP " + status, count));
    text.row("acknowledged rows checked", rowsChecked);
    text.row("stored records replayed", records);
    text.row("transfers settled", createdTransfers);
    text.row("**findings**", findings.count());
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
    for (GroupRound round : rounds) {
      gaps.recordValue(round.unavailableMs());
      bodies.add(round.latencyMs());
    }
    text.line("| writes | p50 | p90 | p99 | p99.9 | max |%n|---|---:|---:|---:|---:|---:|");
    text.row("longest time without a response in each round, ms", gaps, PERCENTILES);
    text.row("from when a body was due until its response, ms", bodies, PERCENTILES);
    text.line("");
  }

  private void addRounds(Markdown text) {
    text.line("| round | fault | injected | no response, ms |%n|---:|---|---|---:|");
    rounds.forEach(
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
    return rounds.stream().mapToLong(time).sorted().toArray();
  }
}

package io.tallystick.campaign.crash;

import io.tallystick.campaign.bench.Markdown;
import io.tallystick.campaign.history.Counts;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The results of a campaign, and their report in Markdown.
 *
 * @param firstStartMs the first start, on an empty folder
 * @param cleanRestartMs the last start, after a clean stop
 * @param verifyOutput output of {@code verify}
 */
record CampaignReport(
    long seed,
    CampaignOptions options,
    List<Round> rounds,
    Counts counts,
    Findings findings,
    HistoryCheck history,
    long firstStartMs,
    long cleanRestartMs,
    String verifyOutput) {
  /** Whether there are no findings. */
  boolean clean() {
    return findings.count() == 0 && rounds.size() == options.rounds;
  }

  String text() {
    Markdown text = new Markdown();
    addTotals(text);
    addKills(text);
    addAnswers(text);
    text.verdict(findings, "the folder", verifyOutput);
    return text.toString();
  }

  private void addTotals(Markdown text) {

    text.line(
        "`load-tests/campaign --rounds %d --seconds %d --seed %d --kill %s --clients %d%s`%n",
        options.rounds,
        options.seconds,
        seed,
        options.kill,
        options.clients,
        options.withoutCassandra ? " --without-cassandra" : "");
    text.line("| what | count |%n|---|---:|");
    text.row("rounds", rounds.size());
    text.row("bodies sent", counts.get("bodies"));
    text.row("rows sent", counts.get("rows"));
    text.row("attempts with an unknown outcome", counts.get("unknown_outcomes"));
    text.row("attempts repeated", counts.get("repeated_attempts"));
    text.row("acknowledged rows checked", history.rowsChecked());
    text.row("stored records replayed", history.records());
    text.row("transfers settled", history.createdTransfers());
    text.row("ids burnt", history.burntIds());
    text.row("pending transfers expired", history.expiredPendings());
    text.row("**lost, duplicated or changed**", findings.count());
    text.line("");
    text.line(
        "First start, on an empty folder: %,d ms. Start after a clean stop: %,d ms.%n",
        firstStartMs, cleanRestartMs);
  }

  private void addKills(Markdown text) {
    text.line(
        "| killed with SIGKILL | rounds | restart ms (median, max) | journal catch-up ms (median,"
            + " max) | orphan's exit ms (max) |%n|---|---:|---:|---:|---:|");
    Map<KillKind, Long> kinds = new EnumMap<>(KillKind.class);
    rounds.forEach(round -> kinds.merge(round.kill(), 1L, Long::sum));
    kinds.forEach(
        (kind, count) ->
            text.line(
                "| %s | %d | %s | %s | %s |",
                kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                count,
                Markdown.medianAndMax(times(kind, Round::restartMs)),
                Markdown.medianAndMax(times(kind, Round::catchUpMs)),
                max(kind, Round::orphanMs)));
    text.line("");
  }

  private void addAnswers(Markdown text) {
    text.line("| response | count |%n|---|---:|");
    counts.startingWith("http.").forEach((status, count) -> text.row("HTTP " + status, count));
    counts.startingWith("result.").forEach((name, count) -> text.row(name, count));
    text.line("");
  }

  private String max(KillKind kind, ToLongFunction<Round> time) {
    long[] times = times(kind, time);
    return times.length == 0 ? "–" : String.format(Locale.ROOT, "%,d", times[times.length - 1]);
  }

  private long[] times(KillKind kind, ToLongFunction<Round> time) {
    return rounds.stream()
        .filter(round -> round.kill() == kind)
        .mapToLong(time)
        .filter(ms -> ms != Round.DOES_NOT_APPLY)
        .sorted()
        .toArray();
  }
}

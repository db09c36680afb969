package io.tallystick.campaign.crash;

import io.tallystick.campaign.bench.Markdown;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Writes a campaign's results as Markdown. */
final class CampaignReport {
  private final CampaignResult result;

  CampaignReport(CampaignResult result) {
    this.result = result;
  }

  String text() {
    Markdown text = new Markdown();
    addTotals(text);
    addKills(text);
    addAnswers(text);
    text.verdict(result.findings(), "the folder", result.verifyOutput());
    return text.toString();
  }

  private void addTotals(Markdown text) {
    CampaignOptions options = result.options();
    text.line(
        "`load-tests/campaign --rounds %d --seconds %d --seed %d --kill %s --clients %d%s`%n",
        options.rounds,
        options.seconds,
        result.seed(),
        options.kill,
        options.clients,
        options.withoutCassandra ? " --without-cassandra" : "");
    text.line("| what | count |%n|---|---:|");
    text.row("rounds", result.rounds().size());
    text.row("bodies sent", result.counts().get("bodies"));
    text.row("rows sent", result.counts().get("rows"));
    text.row("attempts with an unknown outcome", result.counts().get("unknown_outcomes"));
    text.row("attempts repeated", result.counts().get("repeated_attempts"));
    text.row("acknowledged rows checked", result.history().rowsChecked());
    text.row("stored records replayed", result.history().records());
    text.row("transfers settled", result.history().createdTransfers());
    text.row("ids burnt", result.history().burntIds());
    text.row("pending transfers expired", result.history().expiredPendings());
    text.row("**lost, duplicated or changed**", result.findings().count());
    text.line("");
    text.line(
        "First start, on an empty folder: %,d ms. Start after a clean stop: %,d ms.%n",
        result.firstStartMs(), result.cleanRestartMs());
  }

  private void addKills(Markdown text) {
    text.line(
        "| killed with SIGKILL | rounds | restart ms (median, max) | journal catch-up ms (median,"
            + " max) | orphan's exit ms (max) |%n|---|---:|---:|---:|---:|");
    Map<KillKind, Long> kinds = new EnumMap<>(KillKind.class);
    result.rounds().forEach(round -> kinds.merge(round.kill(), 1L, Long::sum));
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
    result
        .counts()
        .startingWith("http.")
        .forEach((status, count) -> text.row("HTTP " + status, count));
    result.counts().startingWith("result.").forEach((name, count) -> text.row(name, count));
    text.line("");
  }

  private String max(KillKind kind, ToLongFunction<Round> time) {
    long[] times = times(kind, time);
    return times.length == 0 ? "–" : String.format(Locale.ROOT, "%,d", times[times.length - 1]);
  }

  private long[] times(KillKind kind, ToLongFunction<Round> time) {
    long[] times =
        result.rounds().stream()
            .filter(round -> round.kill() == kind)
            .mapToLong(time)
            .filter(ms -> ms != Round.DOES_NOT_APPLY)
            .toArray();
    Arrays.sort(times);
    return times;
  }
}

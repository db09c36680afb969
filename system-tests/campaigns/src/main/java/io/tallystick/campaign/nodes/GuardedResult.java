package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.campaign.bench.Markdown;
import io.tallystick.campaign.history.Findings;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Effects of kills on guarded accounts.
 *
 * @param sent number of single transfers sent
 * @param unknown single transfers without a response, or with an unknown outcome
 * @param created stored transfers, each of which a client had sent
 */
record GuardedResult(
    List<GuardedRun> runs, Findings findings, long sent, long unknown, long created) {

  /** One row of the table: a group of accounts and kills. */
  private record Row(
      String what, String key, boolean led, Function<GuardedRun, List<GuardedRun.Outage>> whose) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("on the killed node, the leader", "lost_leader", true, GuardedRun::lost),
          new Row("on the killed node, a follower", "lost", false, GuardedRun::lost),
          new Row(
              "on other nodes, the leader was killed", "others_leader", true, GuardedRun::others),
          new Row("on other nodes, a follower was killed", "others", false, GuardedRun::others));

  private Histogram histogram(Row row, ToLongFunction<GuardedRun.Outage> figure) {
    Histogram histogram = new Histogram(3);
    runs.stream()
        .filter(run -> run.led() == row.led)
        .flatMap(run -> row.whose.apply(run).stream())
        .forEach(outage -> histogram.recordValue(figure.applyAsLong(outage)));
    return histogram;
  }

  String markdown() {
    Markdown text = new Markdown();
    text.line(
        "| guarded accounts, ms | accounts × kills | a new debit is settled: p50 | p90 | p99"
            + " | max"
            + " | longest time without a settled debit: p50 | p99 | max |%n"
            + "|---|---:|---:|---:|---:|---:|---:|---:|---:|");
    for (Row row : ROWS) {
      Histogram first = histogram(row, GuardedRun.Outage::newSettledMs);
      Histogram longest = histogram(row, GuardedRun.Outage::longestMs);
      if (first.getTotalCount() > 0) {
        text.line(
            "| %s | %,d | %,d | %,d | %,d | %,d | %,d | %,d | %,d |",
            row.what,
            first.getTotalCount(),
            first.getValueAtPercentile(50),
            first.getValueAtPercentile(90),
            first.getValueAtPercentile(99),
            first.getMaxValue(),
            longest.getValueAtPercentile(50),
            longest.getValueAtPercentile(99),
            longest.getMaxValue());
      }
    }
    text.line(
        "%n%d kills, %,d singles sent, %,d of them with an unknown outcome, %,d settled, %d"
            + " findings.",
        runs.size(), sent, unknown, created, findings.count());
    text.list(findings);
    return text.toString();
  }

  ObjectNode json() {
    ObjectNode root = new ObjectMapper().createObjectNode();
    root.put("kills", runs.size());
    for (Row row : ROWS) {
      Histogram first = histogram(row, GuardedRun.Outage::newSettledMs);
      Histogram longest = histogram(row, GuardedRun.Outage::longestMs);
      root.putObject(row.key)
          .put("accounts", first.getTotalCount())
          .put("p50", first.getValueAtPercentile(50))
          .put("p99", first.getValueAtPercentile(99))
          .put("max", first.getMaxValue())
          .put("longest_p99", longest.getValueAtPercentile(99))
          .put("longest_max", longest.getMaxValue());
    }
    root.put("sent", sent).put("unknown_outcomes", unknown).put("transfers", created);
    return root.put("findings", findings.count());
  }
}

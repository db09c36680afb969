package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.campaign.bench.Markdown;
import io.tallystick.campaign.history.Findings;
import java.util.List;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Results of all kills.
 *
 * @param bodies number of bodies sent
 * @param unknown attempts that ended without a response
 * @param created stored transfers, each of which a client had sent
 */
record FailoverResult(
    List<FailoverRun> runs, Findings findings, long bodies, long unknown, long created) {

  private static Histogram histogram(List<FailoverRun> runs, ToLongFunction<FailoverRun> figure) {
    Histogram histogram = new Histogram(3);
    runs.forEach(run -> histogram.recordValue(figure.applyAsLong(run)));
    return histogram;
  }

  Histogram newSettledMs() {
    return histogram(runs, FailoverRun::newSettledMs);
  }

  Histogram backMs() {
    return histogram(runs, FailoverRun::backMs);
  }

  String markdown() {
    Markdown text = new Markdown();
    text.line(
        "| after kill -9 of the leader, ms | p50 | p90 | p99 | max |%n|---|---:|---:|---:|---:|");
    text.row("a new bulk body is settled (open-loop client)", newSettledMs(), 50, 90, 99, 100);
    text.row("the killed node is restarted and has caught up", backMs(), 50, 90, 99, 100);
    text.line(
        "%n%d kills, %,d bodies sent, %,d attempts without a response, %,d transfers settled,"
            + " %d findings.",
        runs.size(), bodies, unknown, created, findings.count());
    text.list(findings);
    return text.toString();
  }

  ObjectNode json() {
    ObjectNode root = new ObjectMapper().createObjectNode();
    root.put("kills", runs.size());
    put(root, "new_settled_ms", newSettledMs());
    put(root, "back_ms", backMs());
    root.put("bodies", bodies).put("unknown_outcomes", unknown).put("transfers", created);
    root.put("findings", findings.count());
    ArrayNode all = root.putArray("runs");
    for (FailoverRun run : runs) {
      all.addObject()
          .put("kill", run.number())
          .put("node", run.node())
          .put("new_settled_ms", run.newSettledMs())
          .put("back_ms", run.backMs());
    }
    return root;
  }

  private static void put(ObjectNode root, String name, Histogram ms) {
    root.putObject(name)
        .put("p50", ms.getValueAtPercentile(50))
        .put("p90", ms.getValueAtPercentile(90))
        .put("p99", ms.getValueAtPercentile(99))
        .put("max", ms.getMaxValue());
  }
}

package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Repetitions;
import io.tallystick.load.report.MeasuredPart;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "load-tests/nodes",
    mixinStandardHelpOptions = true,
    description = {
      "Measures a group of nodes on this machine, each in its own process, with one Cassandra:"
          + " throughput compared with a single node, write outage after the leader is killed,"
          + " outage of guarded accounts after their node is killed, and the cost of a gateway.",
      "Example: load-tests/nodes --rate --failover --kills 50 --report"
          + " load-tests/target/nodes.md"
    })
public final class NodesCommand extends RunCommand {

  @Mixin NodesOptions options = new NodesOptions();

  @Override
  protected Request request() {
    return new Request("nodes", options.seed, options.data, options.problem());
  }

  @Override
  protected PrintWriter progress() {
    return options.json ? err() : out();
  }

  @Override
  protected int run(long seed, Path folder) throws IOException {
    ObjectNode json = new ObjectMapper().createObjectNode();
    long findings = 0;
    if (options.rate) {
      RateTable table = rate(seed, folder);
      tell("nodes-rate", options.rateCommand(seed), table.markdown());
      json.set("rate", table.json());
    }
    if (options.failover) {
      GroupPlan plan = plan(folder.resolve("failover"));
      FailoverResult result =
          new FailoverMeasurement(options, plan, seed, launcher(), this::tellKill).measure();
      findings = result.findings().count();
      tell("nodes-failover", options.failoverCommand(seed), result.markdown());
      json.set("failover", result.json());
    }
    if (options.guardedFailover) {
      GuardedResult result =
          new GuardedFailover(
                  options, plan(folder.resolve("guarded")), seed, launcher(), this::tellKill)
              .measure();
      findings += result.findings().count();
      tell("nodes-guarded", options.guardedCommand(seed), result.markdown());
      json.set("guarded_failover", result.json());
    }
    if (options.gateways) {
      GatewayTable table =
          new GatewayMeasurement(
                  options, seed, launcher(), plan(folder.resolve("gateways")), this::tellRun)
              .measure();
      tell("nodes-gateways", options.gatewaysCommand(seed), table.markdown());
      json.set("gateways", table.json());
    }
    if (options.json) {
      out().println(json.toPrettyString());
    }
    if (findings > 0) {
      return FINDINGS;
    }
    FileTree.remove(folder);
    return CLEAN;
  }

  private GroupPlan plan(Path folder) {
    return GroupPlan.of(options.nodes, options.port, folder);
  }

  private RateTable rate(long seed, Path folder) throws IOException {
    RateMeasurement measurement = new RateMeasurement(options, seed, launcher(), folder);
    List<RateRun> runs = new ArrayList<>();
    for (int repetition = 1; repetition <= options.repeat; repetition++) {
      for (int nodes : Repetitions.order(List.of(1, options.nodes), repetition)) {
        RateRun run = measurement.measure(nodes, repetition);
        runs.add(run);
        say(
            "%d/%d  %d nodes %,10.0f settled/s",
            repetition, options.repeat, nodes, run.settledPerSecond());
      }
    }
    return new RateTable(runs);
  }

  private void tellKill(FailoverRun run) {
    say(
        "kill %2d  node %d  new settled after %,6d ms  caught up after %,6d ms",
        run.number(), run.node(), run.newSettledMs(), run.backMs());
  }

  private void tellKill(GuardedRun run) {
    say(
        "kill %2d  node %d%s  its %2d accounts available after at most %,6d ms, others without"
            + " a settled debit for at most %,6d ms",
        run.number(),
        run.node(),
        run.led() ? ", the leader," : "",
        run.lost().size(),
        run.lost().stream().mapToLong(GuardedRun.Outage::newSettledMs).max().orElse(0),
        run.others().stream().mapToLong(GuardedRun.Outage::longestMs).max().orElse(0));
  }

  private void tellRun(GatewayRun run) {
    say(
        "%-12s  %-26s %,10.0f settled/s",
        run.scenario(), run.way().words(), run.settledPerSecond());
  }

  private void tell(String part, String command, String table) throws IOException {
    String text =
        String.format(
            Locale.ROOT,
            "`%s` (%d cores, Java %s)%n%n%s",
            command,
            Runtime.getRuntime().availableProcessors(),
            Runtime.version(),
            table);
    say("\n" + text);
    if (options.report != null) {
      new MeasuredPart(part).write(options.report, text);
    }
  }
}

package io.tallystick.campaign.group;

import io.tallystick.base.TallystickException;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.report.MeasuredPart;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "load-tests/campaign",
    mixinStandardHelpOptions = true,
    description = {
      "Injects one fault per round into a group of three or five real nodes under load, and checks"
          + " that every acknowledged transfer exists exactly once, on every node and in the"
          + " journal.",
      "Example: load-tests/campaign --nodes 3 --rounds 20 --seed 7 --report"
          + " load-tests/target/nodes-3.md"
    })
public final class GroupCampaignCommand extends RunCommand {

  private static final String NODES = "--nodes";

  @Mixin GroupOptions options = new GroupOptions();

  /** Whether a command line of the campaign requests several nodes. */
  public static boolean isMeant(String... arguments) {
    return Arrays.stream(arguments)
        .anyMatch(word -> word.equals(NODES) || word.startsWith(NODES + "="));
  }

  @Override
  protected Request request() {
    return new Request(
        "campaign-" + options.nodes + "-nodes", options.seed, options.data, options.problem());
  }

  @Override
  protected int run(long seed, Path folder) throws IOException {
    GroupPlan plan = GroupPlan.of(options.nodes, options.port, folder).with(options.javaOptions);
    GroupReport result;
    try (GroupCampaign campaign = new GroupCampaign(options, plan, seed, launcher(), out())) {
      try {
        campaign.run(seed);
      } catch (TallystickException failure) {
        report(failure);
      }
      result = campaign.result(seed);
    }
    return finish(result, folder);
  }

  private int finish(GroupReport result, Path folder) throws IOException {

    String text = result.text();
    say(text);
    boolean whole = result.rounds().size() == options.rounds;
    if (options.report != null && whole) {
      new MeasuredPart("campaign").write(options.report, text);
    }
    if (options.table != null && whole) {
      new MeasuredPart("nodes").write(options.table, result.summary());
    }
    if (result.clean() && !options.keep) {
      FileTree.remove(folder);
    }
    if (result.findings().count() > 0) {
      return FINDINGS;
    }
    return whole ? CLEAN : NOT_RUN;
  }
}

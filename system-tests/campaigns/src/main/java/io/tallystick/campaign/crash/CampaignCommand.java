package io.tallystick.campaign.crash;

import io.tallystick.base.TallystickException;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.load.report.MeasuredPart;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "load-tests/campaign",
    mixinStandardHelpOptions = true,
    description = {
      "Repeatedly kills a real node and its Cassandra under load, and checks that every"
          + " acknowledged transfer exists exactly once.",
      "For faults in a group of three nodes: load-tests/campaign --nodes 3 --help",
      "For an operator's mistakes: load-tests/campaign --operator --help",
      "Example: load-tests/campaign --rounds 30 --seed 7 --report"
          + " load-tests/target/campaign.md"
    })
public final class CampaignCommand extends RunCommand {

  @Mixin CampaignOptions options = new CampaignOptions();

  @Override
  protected Request request() {
    return new Request("campaign", options.seed, options.data, options.problem());
  }

  @Override
  protected int run(long seed, Path folder) throws IOException {
    CampaignReport result;
    try (Campaign campaign = new Campaign(options, seed, launcher(), folder, out())) {
      try {
        campaign.run(seed);
      } catch (TallystickException failure) {
        report(failure);
        print(campaign.result(seed));
        return NOT_RUN;
      }
      result = campaign.result(seed);
    }
    print(result);
    if (result.clean() && !options.keep) {
      FileTree.remove(folder);
    }
    return result.clean() ? CLEAN : FINDINGS;
  }

  private void print(CampaignReport result) throws IOException {
    String text = result.text();
    say(text);
    if (options.report != null && result.rounds().size() == options.rounds) {
      new MeasuredPart("campaign").write(options.report, text);
    }
  }
}

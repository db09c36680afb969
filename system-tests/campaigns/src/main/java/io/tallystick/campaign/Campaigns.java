package io.tallystick.campaign;

import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.campaign.crash.CampaignCommand;
import io.tallystick.campaign.fault.FaultCommand;
import io.tallystick.campaign.group.GroupCampaignCommand;
import io.tallystick.campaign.group.UpgradeCommand;
import io.tallystick.campaign.network.NetworkCommand;
import io.tallystick.campaign.nodes.NodesCommand;
import io.tallystick.campaign.operator.OperatorCommand;
import java.util.Arrays;

/**
 * The process behind the scripts in {@code load-tests}; the first argument is the script's name.
 */
public final class Campaigns {
  private Campaigns() {}

  public static void main(String[] arguments) {
    String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
    RunCommand command =
        switch (arguments[0]) {
          case "campaign" -> campaign(options);
          case "faults" -> new FaultCommand();
          case "nodes" -> new NodesCommand();
          case "upgrade" -> new UpgradeCommand();
          default -> throw new IllegalArgumentException("no campaign is named " + arguments[0]);
        };
    command.executeAndExit(options);
  }

  private static RunCommand campaign(String[] options) {
    if (Arrays.asList(options).contains("--operator")) {
      return new OperatorCommand();
    }
    if (Arrays.asList(options).contains("--network")) {
      return new NetworkCommand();
    }
    return GroupCampaignCommand.isMeant(options)
        ? new GroupCampaignCommand()
        : new CampaignCommand();
  }
}

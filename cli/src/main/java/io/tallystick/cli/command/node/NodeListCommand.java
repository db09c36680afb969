package io.tallystick.cli.command.node;

import io.tallystick.cli.cluster.Members;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;

/** {@code node list}. */
@Command(
    description =
        "Show the cluster's nodes: role, addresses, position in the log, and whether they respond.",
    footer = {"", "Examples:", "  ./tallystick node list", "  ./tallystick node list --json"})
public final class NodeListCommand extends ClientCommand {

  @Override
  protected int run(LedgerClient client) {
    Members members = Members.of(client.api().get("/v1/cluster"));
    output.print(members.json(), () -> members.print(out()));
    return ExitCode.DONE;
  }
}

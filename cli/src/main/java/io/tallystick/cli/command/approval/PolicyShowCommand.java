package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.PolicyView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Show a guarded account's policy, its use of the limits, and its waiting requests.",
    footer = {"", "Example:", "  ./tallystick policy show treasury:main"})
public final class PolicyShowCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The account.")
  String name;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    JsonNode policy = api.get("/v1/accounts/" + ApiClient.encode(id("account", name)) + "/policy");
    output.print(policy, () -> new PolicyView(Ledgers.readIfSeen(api)).print(policy, out()));
    return ExitCode.DONE;
  }
}

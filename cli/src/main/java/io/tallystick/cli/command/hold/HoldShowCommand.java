package io.tallystick.cli.command.hold;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.error.CommandError;
import io.tallystick.cli.view.TransferView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description = "Show a hold, and whether it is open, posted, voided or expired.",
    footer = {"", "Example:", "  ./tallystick hold show h-1"})
public final class HoldShowCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "HOLD", description = "The id of the hold.")
  String hold;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    JsonNode transfer = api.get("/v1/transfers/" + ApiClient.encode(id("hold", hold)));
    if (!Json.texts(transfer, "flags").contains("pending")) {
      throw CommandError.HOLD_NOT_FOUND.error(
          "Transfer " + hold + " is not a hold: see ./tallystick transfer show.");
    }
    output.print(
        transfer, () -> TransferView.facts(hold, transfer, Ledgers.read(api)).print(out()));
    return ExitCode.DONE;
  }
}

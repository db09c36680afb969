package io.tallystick.cli.command.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RowAnswer;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Reversals;
import io.tallystick.options.WaitingOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code transfer reverse}. */
@Command(
    description = {
      "Reverse a transfer. Running the command again moves nothing more.",
      "If the reversal was refused, for example for lack of funds, running it again retries it."
    },
    footer = {"", "Example:", "  ./tallystick transfer reverse t-1"})
public final class TransferReverseCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "ID", description = "The transfer to reverse.")
  String id;

  @Mixin final WaitingOption waiting = new WaitingOption();

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    JsonNode answer = new Reversals(api, id("transfer", id)).reverse();
    String reversal = "reversal " + Json.text(answer, "id") + " of transfer " + id;
    output.print(answer, () -> RowAnswer.print(console(), api, reversal, "settled", answer));
    RowAnswer.requireWritten(console(), reversal, "the command", answer);
    return RowAnswer.exitCode(answer, waiting);
  }
}

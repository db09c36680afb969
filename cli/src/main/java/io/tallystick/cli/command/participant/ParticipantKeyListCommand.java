package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.MemberView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code participant key list}. */
@Command(
    description = "List all keys that a participant has ever had, newest first.",
    footer = {"", "Example:", "  ./tallystick participant key list bank-a"})
public final class ParticipantKeyListCommand extends ClientCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CODE",
      description = "The participant (default: that of --participant).")
  String code;

  @Override
  protected int run(LedgerClient client) {
    JsonNode answer =
        client.api().get("/v1/participants/" + ApiClient.encode(participantOr(code)) + "/keys");
    output.printList(
        answer, "keys", "The participant has no keys.", () -> MemberView.keys(answer.path("keys")));
    return ExitCode.DONE;
  }
}

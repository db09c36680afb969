package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.MemberView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Position;
import io.tallystick.options.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code participant show}. */
@Command(
    description =
        "Show a participant, its keys, and its positions with their caps; only operators and"
            + " auditors can show others than their own.",
    footer = {"", "Example:", "  ./tallystick participant show bank-a"})
public final class ParticipantShowCommand extends ClientCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CODE",
      description = "The participant (default: that of --participant).")
  String code;

  @Override
  protected int run(LedgerClient client) {
    JsonNode answer = client.api().get("/v1/participants/" + ApiClient.encode(participantOr(code)));
    if (output.json) {
      output.print(answer);
      return ExitCode.DONE;
    }
    MemberView.facts(answer).print(out());
    out().println();
    MemberView.keys(answer.path("keys")).print(out());
    List<Position> positions = Position.allOf(answer);
    if (!positions.isEmpty()) {
      out().println();
      MemberView.positions(positions).print(out());
    }
    return ExitCode.DONE;
  }
}

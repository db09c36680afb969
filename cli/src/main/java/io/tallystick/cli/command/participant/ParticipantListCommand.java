package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.MemberView;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code participant list}. */
@Command(
    description =
        "List all participants; callers who are not operators or auditors see only their own.",
    footer = {"", "Example:", "  ./tallystick participant list"})
public final class ParticipantListCommand extends ClientCommand {
  /** Above the maximum number of participants. */
  private static final int ROWS_MAX = 1 << 16;

  public ParticipantListCommand(Console console) {
    super(console);
  }

  @Override
  protected int run(LedgerClient client) {
    List<JsonNode> rows = Pages.first(client.api(), "/v1/participants", "participants", ROWS_MAX);
    if (output.json) {
      var answer = JsonNodeFactory.instance.objectNode();
      answer.putArray("participants").addAll(rows);
      output.print(console(), answer);
    } else if (rows.isEmpty()) {
      out().println("There are no participants.");
    } else {
      MemberView.participants(rows).print(out());
    }
    return ExitCode.DONE;
  }
}

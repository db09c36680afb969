package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.MemberView;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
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

  @Override
  protected int run(LedgerClient client) {
    List<JsonNode> rows = Pages.first(client.api(), "/v1/participants", "participants", ROWS_MAX);
    output.printList(
        "participants", rows, "There are no participants.", () -> MemberView.participants(rows));
    return ExitCode.DONE;
  }
}

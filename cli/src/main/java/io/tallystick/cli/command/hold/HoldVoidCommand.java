package io.tallystick.cli.command.hold;

import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.client.ApiClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description = "Release the whole amount of a hold. The void is a transfer with its own --id.",
    footer = {"", "Example:", "  ./tallystick hold void h-1"})
public final class HoldVoidCommand extends SubmissionCommand {
  @Parameters(index = "0", paramLabel = "HOLD", description = "The id of the hold.")
  String hold;

  record Fields(String pendingId, List<String> flags) {}

  public HoldVoidCommand() {
    super("void", "voided");
  }

  @Override
  protected Record fields(ApiClient api) {
    requireHold(api, id("hold", hold));
    return new Fields(hold, List.of("void_pending_transfer"));
  }
}

package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.protocol.policy.Approval;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code approval decline}. */
@Command(
    description = {
      "Decline a waiting transfer, chain or policy change; see approval list.",
      "One approver's decline ends the request for good: sending it again is refused with"
          + " request_declined."
    },
    footer = {"", "Example:", "  ./tallystick approval decline treasury:main 7001 --key alice.pem"})
public final class DeclineCommand extends ApproveCommand {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why, in up to 200 characters. The requester sees it in approval history.")
  String reason = "";

  @Override
  protected String path() {
    return "declines";
  }

  @Override
  ObjectNode body() {
    return reason.isEmpty() ? super.body() : super.body().put("reason", reason);
  }

  @Override
  protected byte[] signed(byte[] statement) {
    return Approval.decline(statement);
  }
}

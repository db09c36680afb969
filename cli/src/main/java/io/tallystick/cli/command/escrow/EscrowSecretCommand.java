package io.tallystick.cli.command.escrow;

import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.client.EscrowTerms;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.Escrows;
import java.security.SecureRandom;
import java.util.HexFormat;
import picocli.CommandLine.Command;

/** {@code escrow secret create}. */
@Command(
    description =
        "Create a random fulfilment and its condition for a hash lock. Requires no server. Keep the"
            + " fulfilment secret until the payment is due.",
    footer = {"", "Example:", "  ./tallystick escrow secret create"})
public final class EscrowSecretCommand extends ResultCommand {

  record Printed(String condition, String fulfilment) {}

  @Override
  public Integer call() {
    byte[] secret = new byte[Escrows.CONDITION_BYTES];
    new SecureRandom().nextBytes(secret);
    String fulfilment = HexFormat.of().formatHex(secret);
    String condition = EscrowTerms.conditionOf(fulfilment);
    if (output.json) {
      output.print(new Printed(condition, fulfilment));
    } else {
      out().println("condition   " + condition);
      out().println("fulfilment  " + fulfilment);
    }
    return ExitCode.DONE;
  }
}

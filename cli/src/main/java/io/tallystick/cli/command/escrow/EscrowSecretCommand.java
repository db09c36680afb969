package io.tallystick.cli.command.escrow;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.cli.command.common.OutputOption;
import io.tallystick.client.EscrowTerms;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.Escrows;
import java.security.SecureRandom;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code escrow secret create}. */
@Command(
    description =
        "Create a random fulfilment and its condition for a hash lock. Requires no server. Keep the"
            + " fulfilment secret until the payment is due.",
    footer = {"", "Example:", "  ./tallystick escrow secret create"})
public final class EscrowSecretCommand extends ConsoleCommand {
  @Mixin final OutputOption output = new OutputOption();

  public EscrowSecretCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    byte[] secret = new byte[Escrows.CONDITION_BYTES];
    new SecureRandom().nextBytes(secret);
    String fulfilment = HexFormat.of().formatHex(secret);
    String condition = EscrowTerms.conditionOf(fulfilment);
    if (output.json) {
      output.print(
          console(),
          JsonNodeFactory.instance
              .objectNode()
              .put("condition", condition)
              .put("fulfilment", fulfilment));
    } else {
      out().println("condition   " + condition);
      out().println("fulfilment  " + fulfilment);
    }
    return ExitCode.DONE;
  }
}

package io.tallystick.cli.command.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.LedgerTotals;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;

/** {@code ledger list}. */
@Command(
    description = "List the declared ledgers with their totals.",
    footer = {"", "Example:", "  ./tallystick ledger list"})
public final class LedgerListCommand extends ClientCommand {
  public LedgerListCommand(Console console) {
    super(console);
  }

  @Override
  protected int run(LedgerClient client) {
    JsonNode answer = client.api().get("/v1/ledgers");
    JsonNode ledgers = answer.path("ledgers");
    if (output.json) {
      output.print(console(), answer);
    } else if (ledgers.isEmpty()) {
      out().println("No ledgers are declared. To declare one: ./tallystick ledger create CODE");
    } else {
      LedgerTotals.table(ledgers).print(out());
    }
    return ExitCode.DONE;
  }
}

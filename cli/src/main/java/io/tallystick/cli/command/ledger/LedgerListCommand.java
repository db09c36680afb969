package io.tallystick.cli.command.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.LedgerTotals;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;

/** {@code ledger list}. */
@Command(
    description = "List the declared ledgers with their totals.",
    footer = {"", "Example:", "  ./tallystick ledger list"})
public final class LedgerListCommand extends ClientCommand {

  @Override
  protected int run(LedgerClient client) {
    JsonNode answer = client.api().get("/v1/ledgers");
    String none = "No ledgers are declared. To declare one: ./tallystick ledger create CODE";
    output.printList(answer, "ledgers", none, () -> LedgerTotals.table(answer.path("ledgers")));
    return ExitCode.DONE;
  }
}

package io.tallystick.cli.command.escrow;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.Transfer;
import io.tallystick.toolkit.escrow.EscrowEnding;
import picocli.CommandLine.Command;

/** {@code escrow refund}. */
@Command(
    description = {
      "Return escrows to their payers: as their payee, their agent or an operator. Repeating the"
          + " command changes nothing.",
      "Also exits with 0 if an agent's refund is waiting for approvals."
    },
    footer = {"", "Example:", "  ./tallystick escrow refund @insurer/claim-7"})
public final class EscrowRefundCommand extends EscrowEndCommand {

  @Override
  protected Transfer end(LedgerClient client, EscrowEnding.Hold hold) {
    return hold.ending().voids(hold.id()).note(note).build();
  }

  @Override
  protected String done() {
    return "refunded";
  }
}

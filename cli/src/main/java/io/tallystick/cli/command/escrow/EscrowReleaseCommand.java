package io.tallystick.cli.command.escrow;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Transfer;
import io.tallystick.toolkit.escrow.EscrowEnding;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code escrow release}. */
@Command(
    description = {
      "Pay escrows to their payees: as their agent, or as the payee of a hash lock. Repeating the"
          + " command pays nothing more.",
      "Also exits with 0 if the release is waiting for approvals. Nothing has moved then, and the"
          + " output of --json has a state instead of a result."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick escrow release @insurer/claim-7 --amount 3200",
      "  ./tallystick escrow release @seller/shares-7 @buyer/cash-7"
    })
public final class EscrowReleaseCommand extends EscrowEndCommand {
  @Option(
      names = "--amount",
      paramLabel = "DECIMAL",
      description =
          "For an agent: pay only this part of one escrow. The rest returns to the payer.")
  String amount;

  @Option(
      names = "--document",
      paramLabel = "FILE",
      description = "Reference a document, which approvers sign and receipt verify compares.")
  Path document;

  @Option(names = "--fulfilment", paramLabel = "HEX", description = "The secret of a hash lock.")
  String fulfilment;

  @Override
  protected Transfer end(LedgerClient client, EscrowEnding.Hold hold) {
    Transfer.Builder post = hold.ending().posts(hold.id()).note(note);
    if (amount != null) {
      if (escrows.size() > 1) {
        throw usage("--amount applies to a single escrow");
      }
      LedgerInfo ledger =
          ledgerOf(client, Ledgers.read(client.api()), hold)
              .orElseThrow(
                  () ->
                      usage(
                          "--amount cannot be read: this server does not report the decimal places of "
                              + hold.terms().ledger()
                              + " to you. Ask its registrar for an account, or its operator for an upgrade"));
      post.amount(minorUnits(amount, ledger));
    }
    if (document != null) {
      post.userData(new io.tallystick.client.UserData(documentId(document), 0, 0));
    }
    if (!hold.hasAgent() && fulfilment == null) {
      throw usage("a hash lock requires --fulfilment");
    }
    if (fulfilment != null) {
      if (hold.hasAgent()) {
        throw usage("--fulfilment is for hash locks, but this escrow has an agent");
      }
      post.fulfilment(hex("--fulfilment", fulfilment));
    }
    return post.build();
  }

  @Override
  protected String done() {
    return "released";
  }
}

package io.tallystick.cli.command.hold;

import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.LimitOption;
import io.tallystick.cli.command.common.LimitOption.Listing;
import io.tallystick.cli.command.common.Query;
import io.tallystick.cli.view.HoldView;
import io.tallystick.client.LedgerClient;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description = {
      "List the open holds, including escrows, of which you are payer, payee or agent, newest first.",
      "Ids include the sender, so that every party can use them: @bank-a/h-1, or @/h-1 for the operator's."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick hold list",
      "  ./tallystick hold list --account customer:1"
    })
public final class HoldListCommand extends ClientCommand {
  private static final Listing LISTING =
      new Listing("holds", HoldView::holds, "No hold is open.", "More are open");

  @Option(
      names = "--account",
      paramLabel = "NAME",
      description = "Only those with this account as payer, payee or agent.")
  String account;

  @Option(names = "--ledger", paramLabel = "CODE", description = "Only those in this ledger.")
  String ledger;

  @Mixin final LimitOption limit = new LimitOption();

  @Override
  protected int run(LedgerClient client) {
    Query query =
        new Query("/v1/holds")
            .with("account", optionalId("--account", account))
            .with("ledger", Optional.ofNullable(ledger));
    return limit.print(this, client.api(), query, LISTING);
  }
}

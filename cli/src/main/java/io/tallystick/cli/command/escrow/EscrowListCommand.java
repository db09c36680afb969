package io.tallystick.cli.command.escrow;

import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.LimitOption;
import io.tallystick.cli.command.common.LimitOption.Listing;
import io.tallystick.cli.command.common.Query;
import io.tallystick.cli.view.HoldView;
import io.tallystick.client.LedgerClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code escrow list}. */
@Command(
    description = "List the open escrows of which you are payer, payee or agent, newest first.",
    footer = {"", "Example:", "  ./tallystick escrow list --account agent"})
public final class EscrowListCommand extends ClientCommand {
  private static final Listing LISTING =
      new Listing("escrows", HoldView::escrows, "No escrow is open.", "More are open");

  @Option(
      names = "--account",
      paramLabel = "NAME",
      description = "Only those with this account as payer, payee or agent.")
  String account;

  @Mixin final LimitOption limit = new LimitOption();

  @Override
  protected int run(LedgerClient client) {
    Query query = new Query("/v1/escrows").with("account", optionalId("--account", account));
    return limit.print(this, client.api(), query, LISTING);
  }
}

package io.tallystick.cli.command.account;

import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.LimitOption;
import io.tallystick.cli.command.common.LimitOption.Listing;
import io.tallystick.cli.command.common.Query;
import io.tallystick.cli.view.AccountView;
import io.tallystick.client.LedgerClient;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description = "List accounts with their balances, oldest first. All conditions must match.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick account list",
      "  ./tallystick account list --ledger EUR --name-prefix customer:"
    })
public final class AccountListCommand extends ClientCommand {
  private static final Listing LISTING =
      new Listing("accounts", AccountView::list, "No matching accounts.", "More accounts match");

  @Option(names = "--ledger", paramLabel = "CODE", description = "Only those in this ledger.")
  String ledger;

  @Option(names = "--code", paramLabel = "N", description = "Only those with this code.")
  String code;

  @Option(
      names = "--name-prefix",
      paramLabel = "TEXT",
      description = "Only those whose name starts with this text; case-sensitive.")
  String namePrefix;

  @Mixin final LimitOption limit = new LimitOption();

  @Override
  protected int run(LedgerClient client) {
    Query query =
        new Query("/v1/accounts")
            .with("ledger", Optional.ofNullable(ledger))
            .with("code", Optional.ofNullable(code))
            .with("name_prefix", Optional.ofNullable(namePrefix));
    return limit.print(this, client.api(), query, LISTING);
  }
}

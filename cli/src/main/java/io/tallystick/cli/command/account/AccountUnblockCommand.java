package io.tallystick.cli.command.account;

import io.tallystick.client.Account;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.block.AccountBlock;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code account unblock}. */
@Command(
    description = "Lift the block of an account. Requires an operator.",
    footer = {"", "Example:", "  ./tallystick account unblock @bank-a/mule"})
public final class AccountUnblockCommand extends BlockingCommand {
  private static final AccountBlock.Result FROZEN =
      new AccountBlock.Result(
          true,
          "",
          List.of("It has no block now, but its policy is frozen. Change that with policy set."));

  @Override
  protected int run(LedgerClient client) {
    Account account = account(client);
    AccountBlock.Result lifted = blockOf(client, account).unblock();
    AccountBlock.Result result = !lifted.isBlocked() && isFrozen(client, account) ? FROZEN : lifted;
    if (output.json) {
      output.print(printed(result, Optional.empty()));
    } else {
      print(result.isBlocked() ? "still blocked" : "unblocked", result);
    }
    return result.isBlocked()
        ? waiting.exitCode(lifted.isBlocked(), ExitCode.REFUSED)
        : ExitCode.DONE;
  }

  private boolean isFrozen(LedgerClient client, Account account) {
    String policy = "/v1/accounts/" + ApiClient.encode(name) + "/policy";
    return account.opened().flags().contains(AccountFlag.GUARDED)
        && client.api().get(policy).path("policy").path("frozen").asBoolean();
  }
}

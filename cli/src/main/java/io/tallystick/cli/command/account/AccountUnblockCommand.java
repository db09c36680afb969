package io.tallystick.cli.command.account;

import io.tallystick.client.Account;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.block.AccountBlock;
import io.tallystick.toolkit.block.PolicyFreeze;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code account unblock}. */
@Command(
    description = {
      "Lift the block of an account. Requires an operator.",
      "A guarded account gets a policy that is not frozen; the exit code is 1 until that applies."
    },
    footer = {"", "Example:", "  ./tallystick account unblock @bank-a/mule"})
public final class AccountUnblockCommand extends BlockingCommand {

  @Override
  protected int run(LedgerClient client) {
    Account account = account(client);
    AccountBlock.Result result =
        isGuarded(account)
            ? PolicyFreeze.set(client.api(), name, false)
            : byHold(client, account).unblock();
    if (output.json) {
      output.print(printed(result, Optional.empty()));
    } else {
      print(result.isBlocked() ? "still blocked" : "unblocked", result);
    }
    return result.isBlocked()
        ? waiting.exitCode(isGuarded(account), ExitCode.REFUSED)
        : ExitCode.DONE;
  }
}

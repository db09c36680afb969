package io.tallystick.cli.command.transfer;

import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.cli.view.TransferView;
import io.tallystick.client.ApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    description = {
      "Submit one transfer. After a failure repeat the command with the same --id: the transfer settles at most once.",
      "To link transfers, such as both legs of an FX trade, use ./tallystick import or HTTP.",
      "Also exits with 0 if the transfer is waiting for approvals. Nothing has moved then, and the output of --json has a state instead of a result."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick transfer submit --id t-1 --debit customer:1 \\",
      "      --credit customer:2 --amount 12.50 --ledger EUR --code 1",
      "  ./tallystick transfer submit --id t-2 --debit customer:1 --credit shop:7 \\",
      "      --amount 99 --ledger EUR --code 1 --note 'invoice 4711'"
    })
public final class TransferSubmitCommand extends SubmissionCommand {
  @Mixin final TransferOptions transfer = new TransferOptions();

  public TransferSubmitCommand() {
    super("transfer", "settled");
  }

  @Override
  protected Record fields(ApiClient api) {
    return transfer.fields(this, api);
  }

  @Override
  protected String effect() {
    return TransferView.effect(transfer.flags);
  }
}

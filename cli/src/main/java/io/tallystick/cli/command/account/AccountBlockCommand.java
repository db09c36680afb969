package io.tallystick.cli.command.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.view.Columns;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.block.AccountBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code account block}. */
@Command(
    description =
        "Close an account so that only an operator can reopen it, and list its open escrows.",
    footer = {
      "",
      "Example:",
      "  ./tallystick account block @bank-a/mule --reason 'court order 12 C 345/26'"
    })
public final class AccountBlockCommand extends BlockingCommand {
  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "Stored for operators and auditors; the account's owner cannot read it.")
  String reason;

  @Override
  protected int run(LedgerClient client) {
    if (reason.isBlank()) {
      throw usage("--reason must not be empty");
    }
    AccountBlock.Result result = blockOf(client, account(client)).block(reason);
    if (!output.json) {
      print("blocked", result);
    }
    List<JsonNode> escrows = new ArrayList<>();
    Pages.forEach(
        client.api(), "/v1/escrows?account=" + ApiClient.encode(name), "escrows", escrows::add);
    if (output.json) {
      output.print(printed(result, Optional.of(escrows)));
    } else if (!escrows.isEmpty()) {
      out().println("Open escrows; those that it pays can still be released:");
      table(escrows, Ledgers.read(client.api())).print(out());
    }
    return ExitCode.DONE;
  }

  private static TextTable table(List<JsonNode> escrows, Ledgers ledgers) {
    return new Columns()
        .text("escrow", "id")
        .text("payer", "debit_account_id")
        .text("payee", "credit_account_id")
        .add(">amount", row -> ledgers.ofAnswer(row).amountWithCode(Json.text(row, "amount")))
        .add("agent", row -> Json.text(row, "agent", "(hash lock)"))
        .text("expires", "expires_at")
        .of(escrows);
  }
}

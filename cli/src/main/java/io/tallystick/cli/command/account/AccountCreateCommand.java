package io.tallystick.cli.command.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.UserData;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.JsonText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code account create}. */
@Command(
    description = "Create an account.",
    footer = {
      "",
      "Example:",
      "  ./tallystick account create customer:1 --ledger EUR --code 100 \\",
      "      --flags debits_must_not_exceed_credits,history"
    })
public final class AccountCreateCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name, number or UUID.")
  String name;

  @Option(
      names = "--ledger",
      required = true,
      paramLabel = "CODE",
      description = "Ledger code or number.")
  String ledger;

  @Option(
      names = "--code",
      required = true,
      paramLabel = "N",
      description = "Type of account, numbered by you: 1 to 65535.")
  int code;

  @Option(
      names = "--flags",
      split = ",",
      paramLabel = "FLAG",
      description =
          "Comma-separated: debits_must_not_exceed_credits, credits_must_not_exceed_debits,"
              + " history, closed, guarded.")
  List<String> flags = new ArrayList<>();

  @Option(
      names = "--restricted",
      description = "Accept credits only from its owner and operators. Cannot be undone.")
  boolean restricted;

  @Option(
      names = "--owner",
      paramLabel = "CODE",
      description =
          "In a private ledger: the participant that will own and debit it. Its name stays in your scope.")
  String owner;

  @Option(names = "--user-data-128", paramLabel = "N", description = "A number for your own use.")
  String userData128;

  @Option(names = "--user-data-64", paramLabel = "N", description = "A number for your own use.")
  String userData64;

  @Option(names = "--user-data-32", paramLabel = "N", description = "A number for your own use.")
  String userData32;

  @Override
  protected int run(LedgerClient client) {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("id", id("account", name)).put("ledger", ledger).put("code", code);
    flags.forEach(row.putArray("flags")::add);
    if (restricted) {
      row.put("restricted", true);
    }
    if (owner != null) {
      row.put("owner", owner);
    }
    row.setAll((ObjectNode) JsonText.tree(UserData.of(userData128, userData64, userData32)));
    ArrayNode body = JsonNodeFactory.instance.arrayNode().add(row);
    return report(
        client.api().post("/v1/accounts", body),
        "account " + name,
        done -> Json.text(done, "result") + ": account " + name);
  }
}

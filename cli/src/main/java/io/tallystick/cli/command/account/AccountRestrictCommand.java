package io.tallystick.cli.command.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RowAnswer;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.options.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code account restrict NAME…}. */
@Command(
    description = "Let only the owner and operators credit accounts. Cannot be undone.",
    footer = {"", "Example:", "  ./tallystick account restrict pool:EUR pool:USD"})
public final class AccountRestrictCommand extends ClientCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "NAME",
      description = "Name, number, UUID or internal id of an existing account.")
  List<String> names;

  @Override
  protected int run(LedgerClient client) {
    List<RowResult> results =
        client.restrictAccounts(names.stream().map(name -> id("account", name)).toList());
    ArrayNode answer = JsonNodeFactory.instance.arrayNode();
    for (int row = 0; row < names.size(); row++) {
      answer.addObject().put("id", names.get(row)).put("result", results.get(row).result());
    }
    output.print(answer, () -> answer.forEach(this::report));
    return results.stream().allMatch(RowResult::isSettled) ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private void report(JsonNode row) {
    String account = "account " + Json.text(row, "id");
    switch (Json.text(row, "result")) {
      case RowResult.CREATED -> out().println("restricted: " + account);
      case RowResult.EXISTS -> out().println("already restricted: " + account);
      default -> RowAnswer.printRefusal(console(), "the restriction of " + account, row);
    }
  }
}

package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.fx.position.Positions;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.risk.Exposure;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.tables.TextTable;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code balance list}. */
@Command(
    description = {
      "Show each bank's balance by currency, excluding its short limit.",
      "A negative balance is the amount that the bank has to pay in."
    },
    footer = {"", "Examples:", "  ./${COMMAND-FULL-NAME}", "  ./${COMMAND-FULL-NAME} A"})
final class BalancesCommand extends DeskCommand {
  @Parameters(
      paramLabel = "BANK",
      arity = "0..1",
      description = "Such as ALPHA (default: all banks).")
  String bank;

  BalancesCommand(ProgramContext context) {
    super(context);
  }

  @Override
  int run(Desk desk, DeskRules rules) {
    Positions positions =
        new PositionReader(ledger(), rules.tables(), rules.scales(), context.clock()).posted();
    Collection<String> banks = bank == null ? rules.tables().members().keySet() : List.of(bank);
    List<String> currencies = rules.tables().instalments().keySet().stream().sorted().toList();
    Amounts amounts = new Amounts(rules.scales());
    TextTable table = new TextTable("member", "currency", "balance", "short limit");
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode all = answer.putArray("balances");
    for (String member : banks) {
      Exposure exposure = positions.of(member);
      for (String currency : currencies) {
        long balance = exposure.balance(currency);
        long limit = exposure.limits().shortByCurrency().getOrDefault(currency, 0L);
        table.row(member, currency, amounts.of(balance, currency), amounts.of(limit, currency));
        all.addObject()
            .put("member", member)
            .put("currency", currency)
            .put("balance", Long.toString(balance))
            .put("short_limit", Long.toString(limit));
      }
    }
    if (connection.isJson()) {
      print(answer);
    } else {
      table.print(context.out());
    }
    return DONE;
  }
}

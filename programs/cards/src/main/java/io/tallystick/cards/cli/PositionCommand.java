package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.Tables;
import io.tallystick.cards.window.Funds;
import io.tallystick.cards.window.WindowReads;
import io.tallystick.client.Balances;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code position list}. */
@Command(
    description = {
      "Show each member's position, settlement funds, collateral and debt.",
      "An alarm shows that a position has reached 50, 80 or 95 %% of the member's cap."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class PositionCommand extends LedgerCommand {
  PositionCommand(ProgramContext context) {
    super(context);
  }

  @Override
  protected int run(Ledger ledger) {
    print(list(ledger));
    return DONE;
  }

  /** Positions and funds of all members. */
  static Listing list(Ledger ledger) {
    Tables tables = new Catalogue(ledger).asOf(Long.MAX_VALUE);
    WindowReads reads = new WindowReads(ledger);
    Map<String, Map<String, Balances>> byCurrency =
        reads.positions(tables.members().values(), Ledger.NOW);
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    TextTable table =
        new TextTable(
            "currency", "member", "position", "paid in", "collateral", "on hold", "debt", "alarm");
    for (String currency : byCurrency.keySet()) {
      Map<String, Balances> positions = byCurrency.get(currency);
      Map<String, Funds> funds = reads.funds(positions.keySet(), currency);
      Map<String, Balances> debts =
          ledger.balances(
              positions.keySet().stream().map(member -> Accounts.debt(member, currency)).toList(),
              Ledger.NOW);
      positions.forEach(
          (member, balance) -> {
            Funds own = funds.get(member);
            long debt = -debts.get(Accounts.debt(member, currency)).net();
            int alarm = tables.cap(member, currency).map(cap -> cap.alarm(balance.net())).orElse(0);
            table.row(
                currency,
                member,
                Money.format(balance.net(), currency),
                Money.format(own.paidIn(), currency),
                Money.format(own.collateral().net(), currency),
                Money.format(own.onHold(), currency),
                Money.format(debt, currency),
                alarm == 0 ? "" : alarm + " %");
            all.addObject()
                .put("currency", currency)
                .put("member", member)
                .put("position", Long.toString(balance.net()))
                .put("paid_in", Long.toString(own.paidIn()))
                .put("collateral", Long.toString(own.collateral().net()))
                .put("on_hold", Long.toString(own.onHold()))
                .put("debt", Long.toString(debt))
                .put("alarm", alarm);
          });
    }
    return new Listing(all, table);
  }
}

package io.tallystick.cards.app.cli;

import io.tallystick.cards.app.console.MemberPosition;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.client.Balances;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code position list}. */
@Command(
    description = {
      "Show each member's position, settlement funds, collateral and debt.",
      "An alarm shows that a member's exposure has reached 50, 80 or 95 %% of its stop_at."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class PositionCommand extends LedgerCommand {
  @Override
  protected int run(Ledger ledger) {
    Tables tables = new Catalogue(ledger).asOf(Long.MAX_VALUE);
    List<MemberPosition> positions = MemberPosition.read(ledger, tables, tables.members().values());
    Map<String, Balances> debts =
        ledger.balances(positions.stream().map(PositionCommand::debtAccount).toList(), Ledger.NOW);
    print(
        Listing.of(positions, (one, amount) -> Money.format(amount, one.currency()))
            .column("currency", MemberPosition::currency)
            .column("member", one -> one.member().code())
            .amount("position", MemberPosition::amount)
            .amount("paid in", one -> one.funds().paidIn())
            .amount("collateral", one -> one.funds().collateral().net())
            .amount("on hold", one -> one.funds().onHold())
            .amount("debt", one -> -debts.get(debtAccount(one)).net())
            .text("alarm", one -> one.alarm() == 0 ? "" : one.alarm() + " %")
            .field("alarm", MemberPosition::alarm));
    return DONE;
  }

  private static String debtAccount(MemberPosition one) {
    return Accounts.debt(one.member().code(), one.currency());
  }
}

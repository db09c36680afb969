package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
import java.util.ArrayList;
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
final class BalancesCommand extends ClubCommand {
  @Parameters(
      paramLabel = "BANK",
      arity = "0..1",
      description = "Such as ALPHA (default: all banks).")
  String bank;

  private record Row(String member, String currency, long balance, long limit) {}

  private record Answer(Listing<Row> balances) {}

  @Override
  int runAtClub(ClubDesk desk, DeskRules rules) {
    Positions positions =
        new PositionReader(ledger(), rules.tables(), rules.scales(), context.clock()).posted();
    Collection<String> banks = bank == null ? rules.tables().members().keySet() : List.of(bank);
    List<String> currencies = rules.tables().instalments().keySet().stream().sorted().toList();
    Amounts amounts = new Amounts(rules.scales());
    List<Row> rows = new ArrayList<>();
    for (String member : banks) {
      Exposure exposure = positions.of(member);
      for (String currency : currencies) {
        long limit = exposure.limits().shortByCurrency().getOrDefault(currency, 0L);
        rows.add(new Row(member, currency, exposure.balance(currency), limit));
      }
    }
    Listing<Row> balances =
        Listing.of(rows, (row, amount) -> amounts.of(amount, row.currency))
            .column("member", Row::member)
            .column("currency", Row::currency)
            .amount("balance", Row::balance)
            .amount("short limit", Row::limit);
    printJson(new Answer(balances));
    print(balances.table());
    return DONE;
  }
}

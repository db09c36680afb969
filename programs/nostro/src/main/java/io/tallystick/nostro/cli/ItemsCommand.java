package io.tallystick.nostro.cli;

import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bank item list}. */
@Command(
    description = "List open items, and the commands that end them.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} EUR"})
final class ItemsCommand extends BankCommand {
  @Parameters(paramLabel = "CURRENCY", arity = "0..1", description = "Such as EUR (default: all).")
  String currency;

  private record Row(Nostro nostro, OpenItem item) {}

  @Override
  protected int run(Ledger ledger) {
    BankTables tables = program.tables(ledger);
    Map<String, List<OpenItem>> own = program.ownItems(ledger);
    List<Row> rows = new ArrayList<>();
    for (Nostro nostro : tables.nostros()) {
      if (currency == null || nostro.currency().equals(currency(currency))) {
        OpenItems items = new OpenItems(program.money(ledger), tables, nostro);
        items.list().forEach(item -> rows.add(new Row(nostro, item)));
        if (tables.payingFrom(nostro.currency(), nostro.use()).equals(Optional.of(nostro))) {
          own.getOrDefault(nostro.currency(), List.of())
              .forEach(item -> rows.add(new Row(nostro, item)));
        }
      }
    }
    print(listing(rows), "No open items.");
    return DONE;
  }

  private Listing<Row> listing(List<Row> rows) {
    return Listing.of(rows, (row, amount) -> Money.named(amount, row.nostro.currency()))
        .text("item", row -> row.item.name())
        .field("entry", row -> row.item.name())
        .column("nostro", row -> row.nostro.name())
        .field("currency", row -> row.nostro.currency())
        .field("kind", row -> ProgramJson.code(row.item.kind()))
        .column("day", row -> row.item.day())
        .text("age", row -> ageDays(row) + " d")
        .field("age_days", this::ageDays)
        .amount("amount", row -> row.item.shownAmount())
        .text("payer", row -> payer(row.item.party()))
        .field("payer", row -> row.item.party().name())
        .field("bic", row -> row.item.party().bic())
        .column("account", row -> row.item.party().account())
        .column("text", row -> row.item.text())
        .text("why", row -> (row.item.isAlarm() ? "alarm: " : "") + row.item.what())
        .text("ends with", row -> row.item.commands())
        .field("what", row -> row.item.what())
        .field("member", row -> row.item.member())
        .field("alarm", row -> row.item.isAlarm());
  }

  private long ageDays(Row row) {
    LocalDate today = LocalDate.ofInstant(context.clock().instant(), row.nostro.zone());
    return Math.max(0, ChronoUnit.DAYS.between(row.item.day(), today));
  }

  private static String payer(Counterparty party) {
    return party.name().isEmpty() ? party.bic() : party.name();
  }
}

package io.tallystick.nostro.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bank item list}. */
@Command(
    description = "List open items, and the commands that end them.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} EUR"})
final class ItemsCommand extends LedgerCommand {
  @Parameters(paramLabel = "CURRENCY", arity = "0..1", description = "Such as EUR (default: all).")
  String currency;

  private final BankProgram program;

  ItemsCommand(ProgramContext context, BankProgram program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    BankTables tables = program.tables(ledger);
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    TextTable table =
        new TextTable(
            "item",
            "nostro",
            "day",
            "age",
            "amount",
            "payer",
            "account",
            "text",
            "why",
            "ends with");
    boolean isAny = false;
    for (Nostro nostro : tables.nostros()) {
      if (currency == null || nostro.currency().equals(currency(currency))) {
        LocalDate today = LocalDate.ofInstant(context.clock().instant(), nostro.zone());
        for (OpenItem item : new OpenItems(program.money(ledger), tables, nostro).list()) {
          long ageDays = Math.max(0, ChronoUnit.DAYS.between(item.day(), today));
          if (connection.isJson()) {
            json.add(json(nostro, item, ageDays));
          } else {
            table.row(cells(nostro, item, ageDays));
          }
          isAny = true;
        }
      }
    }
    if (isAny || connection.isJson()) {
      print(new Listing(json, table));
    } else {
      print("No open items.");
    }
    return DONE;
  }

  private static String[] cells(Nostro nostro, OpenItem item, long ageDays) {
    Counterparty party = item.party();
    return Stream.of(
            item.name(),
            nostro.name(),
            item.day().toString(),
            ageDays + " d",
            Money.format(item.amount(), nostro.currency()) + ' ' + nostro.currency(),
            party.name().isEmpty() ? party.bic() : party.name(),
            party.account(),
            item.text(),
            (item.isAlarm() ? "alarm: " : "") + item.what(),
            item.commands())
        .map(TerminalText::of)
        .toArray(String[]::new);
  }

  private static ObjectNode json(Nostro nostro, OpenItem item, long ageDays) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("entry", item.name())
        .put("nostro", nostro.name())
        .put("currency", nostro.currency())
        .put("kind", item.kind().name().toLowerCase(Locale.ROOT))
        .put("day", item.day().toString())
        .put("age_days", ageDays)
        .put("amount", Long.toString(item.amount()))
        .put("payer", item.party().name())
        .put("bic", item.party().bic())
        .put("account", item.party().account())
        .put("text", item.text())
        .put("what", item.what())
        .put("member", item.member())
        .put("alarm", item.isAlarm());
  }
}

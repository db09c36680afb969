package io.tallystick.nostro.cli;

import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.BookingDays;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.StatementSequence;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bank statement list}. */
@Command(
    description =
        "List the stored statements of each booking day, with the names that bank item accept takes.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} EUR 2026-11-12"})
final class StatementsCommand extends BankCommand {
  private static final int RECENT_DAYS = 10;

  @Parameters(
      index = "0",
      paramLabel = "CURRENCY",
      arity = "0..1",
      description = "Such as EUR (default: all).")
  String currency;

  @Parameters(
      index = "1",
      paramLabel = "DAY",
      arity = "0..1",
      description =
          "Such as 2026-12-22 (default: the last ten booking days, and those in question).")
  LocalDate date;

  private record Row(Nostro nostro, BookingDays days, BookingDay day, String item, DayPart part) {
    String state() {
      return day.isExcluded(part) ? "excluded" : days.holds(day, part) ? "held" : "";
    }

    int booked() {
      return (int) part.lines().stream().filter(line -> line.payment().isPresent()).count();
    }

    StatementSequence sequence() {
      return part.statement().head().sequence();
    }
  }

  @Override
  protected int run(Ledger ledger) {
    BankTables tables = program.tables(ledger);
    MemberMoney money = program.money(ledger);
    List<Row> rows = new ArrayList<>();
    for (Nostro nostro : tables.nostros()) {
      if (currency == null || nostro.currency().equals(currency(currency))) {
        BankLedger bank = new BankLedger(money, nostro, tables);
        NostroBooks books = (date == null ? bank.standing() : bank.standing(date)).books();
        BookingDays days = books.days();
        for (BookingDay day : shown(days)) {
          String item = money.ids().itemName(books.dayKey(day.date()));
          day.parts().forEach(part -> rows.add(new Row(nostro, days, day, item, part)));
        }
      }
    }
    print(listing(rows), "No statements.");
    return DONE;
  }

  private List<BookingDay> shown(BookingDays days) {
    if (date != null) {
      return days.on(date).stream().toList();
    }
    List<LocalDate> recent =
        days.balances().descendingKeySet().stream().limit(RECENT_DAYS).toList();
    return days.all().stream()
        .filter(day -> recent.contains(day.date()) || days.question(day.date()).isPresent())
        .toList();
  }

  private static Listing<Row> listing(List<Row> rows) {
    return Listing.of(rows, (row, amount) -> Money.format(amount, row.nostro.currency()))
        .column("nostro", row -> row.nostro.name())
        .field("currency", row -> row.nostro.currency())
        .column("day", row -> row.day.date())
        .column("item", Row::item)
        .column("statement", row -> row.part.statement().label())
        .column("format", row -> row.sequence().format().statement())
        .column("number", row -> Long.toString(row.sequence().number()))
        .column("page", row -> row.sequence().firstPage())
        .amount("opening", row -> row.part.opening())
        .amount("credits", row -> row.part.credits())
        .amount("closing", row -> row.part.closing())
        .column("lines", row -> row.part.lines().size())
        .column("booked", Row::booked)
        .column("state", Row::state);
  }
}

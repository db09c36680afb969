package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.event.day.LongBalance;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.report.DayFigures;
import io.tallystick.fx.club.report.DayFigures.BankFunding;
import io.tallystick.fx.club.report.DayPage;
import io.tallystick.fx.club.report.DayReading;
import io.tallystick.fx.club.scheduled.CloseRecords;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.MemberAmount;
import io.tallystick.program.cli.ProgramJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code value-date report}. */
@Command(
    description = {
      "Write the report of a value date: funding by bank, failed trades, funding over the day,"
          + " gross against net positions, and which banks wait for others.",
      "It is derived from the ledger and can be written again at any time."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 2026-11-12"})
final class ReportCommand extends ClubCommand {
  @Parameters(
      paramLabel = "DATE",
      arity = "0..1",
      description = "Such as 2026-11-12 (default: the earliest open value date, else today).")
  LocalDate date;

  @Override
  int runAtClub(ClubDesk desk, DeskRules rules) throws IOException {
    PositionReader balances =
        new PositionReader(ledger(), rules.tables(), rules.scales(), context.clock());
    LocalDate valueDate = date == null ? desk.currentDay() : date;
    DayFigures figures = new DayReading(ledger(), desk, rules, balances, valueDate).read();
    List<LongBalance> keptBack = new CloseRecords(ledger()).keptBack(valueDate);
    Path page =
        new DayPage(new Amounts(rules.scales()), rules.matching().zone())
            .write(place.reports().resolve(valueDate + ".html"), figures, keptBack);
    printJson(
        describe(figures)
            .field("page", any -> page)
            .field("kept_back", any -> keptBack.stream().map(ReportCommand::amount).toList())
            .single());
    print("the report of " + valueDate + " is " + page);
    return DONE;
  }

  private static MemberAmount amount(LongBalance one) {
    return new MemberAmount(one.bank(), one.currency(), one.amount());
  }

  private record Wait(String bank, String waitsFor, int trades) {}

  private static Listing<DayFigures> describe(DayFigures figures) {
    Listing<?> banks =
        Listing.of(figures.banks())
            .field("member", BankFunding::bank)
            .field("currency", BankFunding::currency)
            .amountField("due", BankFunding::due)
            .amountField("paid", BankFunding::paid);
    Listing<?> funding =
        Listing.of(figures.funding())
            .field("hour", one -> one.hour())
            .field("paid_in_percent", one -> one.paidInPercent())
            .field("settled_percent", one -> one.settledPercent());
    Listing<?> savings =
        Listing.of(figures.savings())
            .field("currency", Saving::currency)
            .amountField("gross", Saving::gross)
            .amountField("to_fund", Saving::toFund)
            .field("saved_percent", Saving::savedPercent);
    List<Wait> waits = new ArrayList<>();
    for (String bank : figures.waits().keySet()) {
      figures
          .waits()
          .get(bank)
          .forEach((other, trades) -> waits.add(new Wait(bank, other, trades)));
    }
    return Listing.of(List.of(figures))
        .field("value_date", DayFigures::valueDate)
        .field("over", DayFigures::isOver)
        .field("state", day -> ProgramJson.code(day.state()))
        .field("settled", DayFigures::settled)
        .field("banks", day -> banks)
        .field("failed", day -> SettlementCommands.ids(day.failed()))
        .field("funding", day -> funding)
        .field("savings", day -> savings)
        .field("waits", day -> waits);
  }
}

package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.day.scheduled.CloseRecords;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.DayFigures;
import io.tallystick.fx.report.DayPage;
import io.tallystick.fx.report.DayReading;
import io.tallystick.fx.report.LongBalance;
import io.tallystick.program.cli.ProgramContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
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
final class ReportCommand extends DeskCommand {
  @Parameters(
      paramLabel = "DATE",
      arity = "0..1",
      description = "Such as 2026-11-12 (default: the earliest open value date, else today).")
  LocalDate date;

  ReportCommand(ProgramContext context) {
    super(context);
  }

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    PositionReader balances =
        new PositionReader(ledger(), rules.tables(), rules.scales(), context.clock());
    LocalDate valueDate = date == null ? desk.currentDay() : date;
    DayFigures figures = new DayReading(ledger(), desk, rules, balances, valueDate).read();
    List<LongBalance> keptBack = new CloseRecords(ledger()).keptBack(valueDate);
    Path page =
        new DayPage(new Amounts(rules.scales()), rules.matching().zone())
            .write(place.reports().resolve(valueDate + ".html"), figures, keptBack);
    if (connection.isJson()) {
      ObjectNode answer = json(figures).put("page", page.toString());
      ArrayNode kept = answer.putArray("kept_back");
      keptBack.forEach(
          one ->
              kept.addObject()
                  .put("member", one.bank())
                  .put("currency", one.currency())
                  .put("amount", Long.toString(one.amount())));
      print(answer);
    } else {
      print("the report of " + valueDate + " is " + page);
    }
    return DONE;
  }

  private static ObjectNode json(DayFigures figures) {
    ObjectNode answer =
        JsonNodeFactory.instance
            .objectNode()
            .put("value_date", figures.valueDate().toString())
            .put("over", figures.isOver())
            .put("state", code(figures.state()))
            .put("settled", figures.settled());
    ArrayNode banks = answer.putArray("banks");
    figures
        .banks()
        .forEach(
            one ->
                banks
                    .addObject()
                    .put("member", one.bank())
                    .put("currency", one.currency())
                    .put("due", Long.toString(one.due()))
                    .put("paid", Long.toString(one.paid())));
    ArrayNode failed = answer.putArray("failed");
    figures.failed().forEach(one -> one.sides().forEach(side -> failed.add(side.id().toString())));
    ArrayNode funding = answer.putArray("funding");
    figures
        .funding()
        .forEach(
            one ->
                funding
                    .addObject()
                    .put("hour", one.hour())
                    .put("paid_in_percent", one.paidInPercent())
                    .put("settled_percent", one.settledPercent()));
    ArrayNode savings = answer.putArray("savings");
    figures
        .savings()
        .forEach(
            one ->
                savings
                    .addObject()
                    .put("currency", one.currency())
                    .put("gross", Long.toString(one.gross()))
                    .put("to_fund", Long.toString(one.toFund()))
                    .put("saved_percent", one.savedPercent()));
    ArrayNode waits = answer.putArray("waits");
    figures
        .waits()
        .forEach(
            (bank, others) ->
                others.forEach(
                    (other, trades) ->
                        waits
                            .addObject()
                            .put("bank", bank)
                            .put("waits_for", other)
                            .put("trades", trades)));
    return answer;
  }
}

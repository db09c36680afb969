package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.TradeList;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.tables.TextTable;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trade show}. */
@Command(
    description = "Show a trade of any value date: its legs, state, match and terms.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ALPHA/17"})
final class TradeShowCommand extends DeskCommand {
  @Parameters(paramLabel = "ID", description = "Such as ALPHA/17.")
  String id;

  @Override
  int run(Desk desk, DeskRules rules) {
    TradeView view = find(desk, id);
    TradeList list = new TradeList(rules.scales());
    printJson(list.json(view));
    print(list.table(List.of(view)));
    print("");
    TextTable terms = terms(view.trade());
    kind().addSettlement(desk, view.id(), terms);
    print(terms);
    return DONE;
  }

  private static TextTable terms(Trade trade) {
    return TextTable.facts()
        .fact("side", ProgramJson.code(trade.side()) + ' ' + trade.terms().pair())
        .fact("rate", trade.terms().rate().toPlainString())
        .fact("trade date", trade.terms().tradeDate())
        .fact("UTI", trade.references().uti())
        .fact("broker's reference", trade.references().brokerReference())
        .fact("replaces", trade.replaces().map(Object::toString).orElse(""));
  }
}

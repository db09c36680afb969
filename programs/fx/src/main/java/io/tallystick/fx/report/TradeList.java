package io.tallystick.fx.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.options.TextTable;
import java.util.Collection;
import java.util.stream.Collectors;

/** Formats trades with their states, as a table or JSON. */
public final class TradeList {
  private final TradeCells cells;
  private final Amounts amounts;

  public TradeList(Scales scales) {
    this.cells = new TradeCells(scales);
    this.amounts = new Amounts(scales);
  }

  /** Returns {@code {"trades":[…]}}, which can be captured again. */
  public ObjectNode json(Collection<TradeView> views) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode trades = answer.putArray("trades");
    views.forEach(view -> trades.add(json(view)));
    return answer;
  }

  /** One trade: its non-empty columns, state and match. */
  public ObjectNode json(TradeView view) {
    ObjectNode one = JsonNodeFactory.instance.objectNode();
    cells
        .of(view.trade())
        .forEach(
            (column, cell) -> {
              if (!cell.isEmpty()) {
                one.put(column, cell);
              }
            });
    one.put("state", view.state().name());
    view.match().ifPresent(match -> one.put("match", match.toString()));
    if (!view.ambiguous().isEmpty()) {
      ArrayNode several = one.putArray(TradeView.AMBIGUOUS_MATCH);
      view.ambiguous().forEach(id -> several.add(id.toString()));
    }
    return one;
  }

  /** One row for each trade. */
  public TextTable table(Collection<TradeView> views) {
    TextTable table =
        new TextTable("trade", "with", "receives", "pays", "value date", "state", "match");
    for (TradeView view : views) {
      Trade trade = view.trade();
      String match =
          view.ambiguous().isEmpty()
              ? view.match().map(TradeId::toString).orElse("")
              : "one of "
                  + view.ambiguous().stream()
                      .map(TradeId::toString)
                      .collect(Collectors.joining(", "));
      table.row(
          trade.id().toString(),
          trade.counterparty(),
          amounts.named(trade.receivedAmount(), trade.receivedCurrency()),
          amounts.named(trade.paidAmount(), trade.paidCurrency()),
          trade.terms().valueDate().toString(),
          view.state().name(),
          match);
    }
    return table;
  }
}

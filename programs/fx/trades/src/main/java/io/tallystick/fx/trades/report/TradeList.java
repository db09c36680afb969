package io.tallystick.fx.trades.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.trades.book.ChangeRequest;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.tables.TextTable;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    ObjectNode one = json(view.trade(), TradeCells.origin(view.trade()));
    one.put("state", view.state().name());
    if (view.change().isPending()) {
      one.put("pending", TradeCells.pending(view));
    }
    view.change().successor().ifPresent(successor -> one.put("replaced_by", successor.toString()));
    view.match().ifPresent(match -> one.put("match", match.toString()));
    if (view.isAdjusted()) {
      one.put("receives", cells.receives(view));
    }
    if (!view.ambiguous().isEmpty()) {
      ArrayNode several = one.putArray("ambiguous_match");
      view.ambiguous().forEach(id -> several.add(id.toString()));
    }
    return one;
  }

  /** Another bank's request, with the trade of this bank that it concerns. */
  public ObjectNode json(ChangeRequest request) {
    return json(request.replacement().orElse(request.theirs()), TradeCells.origin(request))
        .put("your_trade", request.ours().label());
  }

  private ObjectNode json(Trade trade, Map<String, String> origin) {
    ObjectNode one = JsonNodeFactory.instance.objectNode();
    Stream.of(cells.of(trade), origin)
        .flatMap(some -> some.entrySet().stream())
        .filter(cell -> !cell.getValue().isEmpty())
        .forEach(cell -> one.put(cell.getKey(), cell.getValue()));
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
      String change = ChangeText.of(view);
      table.row(
          trade.label(),
          trade.counterparty(),
          receives(view),
          amounts.named(trade.paidAmount(), trade.paidCurrency()),
          trade.terms().valueDate().toString(),
          view.state().name(),
          change.isEmpty() ? match : (match + " (" + change + ")").strip());
    }
    return table;
  }

  private String receives(TradeView view) {
    String currency = view.trade().receivedCurrency();
    String settling = amounts.named(view.receives(), currency);
    return view.isAdjusted()
        ? settling + " (stated " + amounts.of(view.trade().receivedAmount(), currency) + ')'
        : settling;
  }
}

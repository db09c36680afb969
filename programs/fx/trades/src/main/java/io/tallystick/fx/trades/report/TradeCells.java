package io.tallystick.fx.trades.report;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.ChangeRequest;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.currency.MinorUnits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats a trade as cells, in the order of {@link TradeRow#COLUMNS}. */
public final class TradeCells {
  /** Columns that follow those of earlier releases. */
  public static final List<String> ORIGIN_COLUMNS = List.of("action", "replaces", "reference");

  private final Scales scales;

  public TradeCells(Scales scales) {
    this.scales = scales;
  }

  /** Cells by column. Captured again, they yield the same trade. */
  public Map<String, String> of(Trade trade) {
    Terms terms = trade.terms();
    Map<String, String> cells = new LinkedHashMap<>();
    TradeRow.COLUMNS.forEach(column -> cells.put(column, ""));
    cells.put("trade_id", trade.id().id());
    cells.put("party", trade.party());
    cells.put("counterparty", trade.counterparty());
    cells.put("side", trade.side().name().toLowerCase(Locale.ROOT));
    cells.put("base", terms.pair().base());
    cells.put("quote", terms.pair().quote());
    cells.put("base_amount", amount(terms.baseAmount(), terms.pair().base()));
    cells.put("quote_amount", amount(terms.quoteAmount(), terms.pair().quote()));
    cells.put("rate", terms.rate().toPlainString());
    cells.put("trade_date", terms.tradeDate().toString());
    cells.put("value_date", terms.valueDate().toString());
    cells.put("uti", trade.references().uti());
    cells.put("broker_ref", trade.references().brokerReference());
    return cells;
  }

  /** Cells of {@link #ORIGIN_COLUMNS}. The reference is empty if it is the trade's id. */
  public static Map<String, String> origin(Trade trade) {
    return origin(
        trade.replaces().isPresent() ? Action.AMEND.text() : "", trade.origin().replaces(), trade);
  }

  /**
   * The same for a request, whose other cells are those of its replacement, or else of the trade.
   */
  public static Map<String, String> origin(ChangeRequest request) {
    return origin(
        request.action().text(),
        request.theirs().id().id(),
        request.replacement().orElse(request.theirs()));
  }

  private static Map<String, String> origin(String action, String replaces, Trade trade) {
    Map<String, String> cells = new LinkedHashMap<>();
    cells.put("action", action);
    cells.put("replaces", replaces);
    cells.put("reference", trade.origin().reference());
    return cells;
  }

  /**
   * {@code cancel} or {@code amend} while the trade's change waits for the other bank, else empty.
   */
  public static String pending(TradeView view) {
    if (!view.change().isPending()) {
      return "";
    }
    return (view.change().kind() == ChangeState.Kind.CANCEL_REQUESTED
            ? Action.CANCEL
            : Action.AMEND)
        .text();
  }

  /** The amount that the party receives if that is not the one it stated; else empty. */
  public String receives(TradeView view) {
    return view.isAdjusted() ? amount(view.receives(), view.trade().receivedCurrency()) : "";
  }

  private String amount(long minor, String currency) {
    return MinorUnits.format(minor, scales.of(currency));
  }
}

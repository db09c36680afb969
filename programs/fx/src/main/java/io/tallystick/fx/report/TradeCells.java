package io.tallystick.fx.report;

import io.tallystick.fx.currency.MinorUnits;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.trade.Terms;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeRow;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Formats a trade as cells, in the order of {@link TradeRow#COLUMNS}. */
public final class TradeCells {
  private final Scales scales;

  /**
   * Cells with decimal amounts.
   *
   * @param scales decimal places by currency
   */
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

  private String amount(long minor, String currency) {
    return MinorUnits.format(minor, scales.of(currency));
  }
}

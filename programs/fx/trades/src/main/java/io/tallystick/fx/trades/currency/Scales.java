package io.tallystick.fx.trades.currency;

import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.program.currency.SwiftCurrency;
import java.util.Map;

/**
 * Decimal places of each currency, as declared by its ledger. ISO 4217 may differ and is not used.
 */
public final class Scales {

  private final Map<String, Integer> places;

  /**
   * @param places decimal places by ledger code
   */
  public Scales(Map<String, Integer> places) {
    this.places = Map.copyOf(places);
  }

  /** Decimal places of a currency; fails with {@code ledger_unknown}. */
  public int of(String currency) {
    Integer scale = places.get(currency);
    if (scale == null) {
      throw TradeError.LEDGER_UNKNOWN.field(
          "currency", currency, "currencies.csv does not list this currency");
    }
    return scale;
  }

  /** The desk's currency that a code in a Swift message means. */
  public String meantBy(String swiftCode) {
    return SwiftCurrency.meant(swiftCode, places.keySet());
  }
}

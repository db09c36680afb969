package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.calendar.CutOff;
import java.util.Map;
import java.util.Optional;

/**
 * The bank whose own desk this is. All other members are its counterparties.
 *
 * @param netting by counterparty, then by the currencies that are netted with it
 * @param paymentTimes by currency
 * @param elsewhere by counterparty, then by the currencies that another system settles with it
 */
public record OwnBank(
    String member,
    Map<String, Map<String, Netting>> netting,
    Map<String, PaymentTimes> paymentTimes,
    Map<String, Map<String, SettlementSystem>> elsewhere) {
  /**
   * When a net is fixed.
   *
   * @param daysBefore settlement days of the currency before the value date; 0 for that date
   */
  public record Netting(CutOff cutOff, int daysBefore) {}

  /** Empty if the currency settles gross with this counterparty. */
  public Optional<Netting> netting(String counterparty, String currency) {
    return Optional.ofNullable(netting.getOrDefault(counterparty, Map.of()).get(currency));
  }

  /** Another system settles our trade if the table names it for both currencies. */
  public SettlementSystem systemOf(Trade ours) {
    Map<String, SettlementSystem> listed = elsewhere.getOrDefault(ours.counterparty(), Map.of());
    SettlementSystem system = listed.getOrDefault(ours.paidCurrency(), SettlementSystem.HERE);
    return system == listed.get(ours.receivedCurrency()) ? system : SettlementSystem.HERE;
  }
}

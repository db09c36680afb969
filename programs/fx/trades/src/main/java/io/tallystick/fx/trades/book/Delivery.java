package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.currency.CurrencyPair;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a message arrived over FIX.
 *
 * @param venueNames the venue and all of its sessions, in upper case. The sessions identify its
 *     trades from before the venue was named or renamed
 * @param pair the pair that a cancellation states, if it states one
 * @param isOtherProduct whether a cancellation states a product that the desk does not capture
 * @param tradeDate of the fill that a drop copy corrects or busts
 * @param busted what the bust of a drop copy states: of one fill, or of each leg of a swap
 * @param isLate whether the trade is older than the desk's connection to its venue
 * @param farLeg of a swap in one report, of which the message itself is the near leg
 */
public record Delivery(
    VenueReport report,
    Set<String> venueNames,
    Optional<CurrencyPair> pair,
    boolean isOtherProduct,
    Optional<LocalDate> tradeDate,
    List<BustedTerms> busted,
    boolean isLate,
    Optional<TradeMessage> farLeg)
    implements TradeMessage.Route {

  /** A trade capture report of one trade. */
  public Delivery(
      VenueReport report,
      Set<String> venueNames,
      Optional<CurrencyPair> pair,
      boolean isOtherProduct) {
    this(
        report,
        venueNames,
        pair,
        isOtherProduct,
        Optional.empty(),
        List.of(),
        false,
        Optional.empty());
  }

  boolean isOneLeg() {
    return report.form() == VenueReport.Form.LEG;
  }

  Delivery withFarLeg(Optional<TradeMessage> leg) {
    return new Delivery(report, venueNames, pair, isOtherProduct, tradeDate, busted, isLate, leg);
  }

  Delivery late() {
    return new Delivery(
        report,
        venueNames,
        pair,
        isOtherProduct,
        tradeDate,
        busted,
        true,
        farLeg.map(TradeMessage::late));
  }

  /** Whether the report may be a copy of a trade with which it shares no id. */
  public boolean isSuspect() {
    return report.isResent() || report.isDropCopy() || hasOnlyDealId() || isLate;
  }

  /** Whether it names its trade only by a TradeID. */
  boolean hasOnlyDealId() {
    return report.ids().execId().isEmpty() && !report.ids().dealId().isEmpty();
  }

  /** Whether an earlier report came from the same venue. */
  boolean isVenueOf(Optional<VenueReport> earlier) {
    return earlier.filter(one -> one.isFrom(venueNames)).isPresent();
  }
}

package io.tallystick.fx.trade;

import io.tallystick.fx.currency.CurrencyPair;
import java.util.Optional;
import java.util.Set;

/**
 * How a message arrived over FIX.
 *
 * @param venueNames the venue and all of its sessions, in upper case. The sessions identify its
 *     trades from before the venue was named or renamed
 * @param pair the pair that a cancellation states, if it states one
 * @param isOtherProduct whether a cancellation states a product that the desk does not capture
 */
public record Delivery(
    VenueReport report, Set<String> venueNames, Optional<CurrencyPair> pair, boolean isOtherProduct)
    implements TradeMessage.Route {
  /** Whether the report may be a copy of a trade with which it shares no id. */
  public boolean isSuspect() {
    return report.isResent() || hasOnlyDealId();
  }

  /** Whether it names its trade only by a TradeID. */
  boolean hasOnlyDealId() {
    return report.ids().execId().isEmpty() && !report.ids().dealId().isEmpty();
  }

  /** Whether an earlier report came from the same venue. */
  boolean isVenueOf(Optional<VenueReport> earlier) {
    return earlier
        .filter(one -> venueNames.contains(one.venue()) || venueNames.contains(one.session()))
        .isPresent();
  }
}

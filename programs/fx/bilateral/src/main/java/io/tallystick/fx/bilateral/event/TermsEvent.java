package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SettlementTerms;

/** How and where a trade settles. A side is named by its bank and id, as in {@code A/17}. */
public sealed interface TermsEvent extends BilateralEvent {
  /** The settlement terms of the latest message on a side. */
  record Stated(@JsonProperty("side") String side, @JsonProperty("terms") SettlementTerms terms)
      implements TermsEvent {
    @Override
    public String text() {
      return "Records the settlement terms of %s, to compare them with our tables.".formatted(side);
    }
  }

  /**
   * Two people accept a difference, for every trade that has it.
   *
   * @param key the counterparty and what it has stated
   * @param difference as the approver reads it
   */
  record Accepted(@JsonProperty("key") String key, @JsonProperty("difference") String difference)
      implements TermsEvent {
    @Override
    public String text() {
      return "Accepts this difference: %s. We settle by our own terms.".formatted(difference);
    }
  }

  /**
   * Two people change where a trade settles.
   *
   * @param side the first version of ours
   * @param number among the changes of this trade, from 1
   * @param isGross whether it settles here by itself, although its currencies are netted
   */
  record Routed(
      @JsonProperty("side") String side,
      @JsonProperty("system") SettlementSystem system,
      @JsonProperty("number") int number,
      @JsonProperty("gross") @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isGross)
      implements TermsEvent {
    @Override
    public String text() {
      if (isGross) {
        return "The trade %s leaves its nets and settles gross. The counterparty gets our amended MT300."
            .formatted(side);
      }
      return "The trade %s settles %s. %s"
          .formatted(
              side,
              system.text(),
              system.isElsewhere()
                  ? "The desk does not pay it, unless an order is booked before this approval."
                  : "Check that no other system pays it.");
    }
  }
}

package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/** A counterparty's MT370, which has one currency. */
public sealed interface AdviceEvent extends BilateralEvent {
  String counterparty();

  String reference();

  /**
   * @param replaces the reference of the advice that it amends; empty for a new one
   * @param amount from our point of view
   */
  record Received(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("reference") String reference,
      @JsonProperty("replaces") String replaces,
      @JsonProperty("valueDate") LocalDate valueDate,
      @JsonProperty("amount") Amount amount)
      implements AdviceEvent {
    @Override
    public String text() {
      return "%s advises that we %s on %s (%s)."
          .formatted(counterparty, amount.directed(), valueDate, reference);
    }
  }

  /**
   * @param reference of the advice that is cancelled
   */
  record Cancelled(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("reference") String reference,
      @JsonProperty("valueDate") LocalDate valueDate,
      @JsonProperty("currency") String currency)
      implements AdviceEvent {
    @Override
    public String text() {
      return "%s cancels its advice %s of %s for %s."
          .formatted(counterparty, reference, currency, valueDate);
    }
  }
}

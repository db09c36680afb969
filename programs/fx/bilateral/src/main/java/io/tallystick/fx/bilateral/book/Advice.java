package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.bilateral.event.Amount;
import java.time.LocalDate;

/**
 * A counterparty's advice of its net in one currency.
 *
 * @param amount from our point of view; 0 if its cancellation came first
 * @param receivedNs nanoseconds since 1970
 */
public record Advice(
    @JsonProperty("counterparty") String counterparty,
    @JsonProperty("reference") String reference,
    @JsonProperty("valueDate") LocalDate valueDate,
    @JsonProperty("amount") Amount amount,
    @JsonProperty("state") State state,
    @JsonProperty("receivedNs") long receivedNs) {
  /** The names are stored in snapshots. */
  public enum State {
    OPEN,
    /** It has agreed a payable or receivable, and agrees no other. */
    USED,
    CANCELLED
  }

  Advice in(State next) {
    return new Advice(counterparty, reference, valueDate, amount, next, receivedNs);
  }
}

package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.bilateral.event.Amount;
import java.time.LocalDate;
import java.util.Objects;

/**
 * A counterparty's advice of its net in one currency.
 *
 * @param amount from our point of view; 0 if its cancellation came first
 * @param receivedNs nanoseconds since 1970
 * @param netting its field 20C::NETT; empty if it has none
 * @param trades how many trades it has netted; 0 if it does not say
 */
public record Advice(
    @JsonProperty("counterparty") String counterparty,
    @JsonProperty("reference") String reference,
    @JsonProperty("valueDate") LocalDate valueDate,
    @JsonProperty("amount") Amount amount,
    @JsonProperty("state") State state,
    @JsonProperty("receivedNs") long receivedNs,
    @JsonProperty("netting") @JsonInclude(JsonInclude.Include.NON_EMPTY) String netting,
    @JsonProperty("trades") @JsonInclude(JsonInclude.Include.NON_DEFAULT) int trades) {
  public Advice {
    netting = Objects.requireNonNullElse(netting, "");
  }

  /** The names are stored in snapshots. */
  public enum State {
    OPEN,
    /** It has agreed a payable or receivable, and agrees no other. */
    USED,
    CANCELLED
  }

  Advice in(State next) {
    return new Advice(
        counterparty, reference, valueDate, amount, next, receivedNs, netting, trades);
  }
}

package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.Objects;

/** A counterparty's MT370, which has one currency. */
public sealed interface AdviceEvent extends BilateralEvent {
  String counterparty();

  String reference();

  /**
   * @param replaces the reference of the advice that it amends; empty for a new one
   * @param amount from our point of view
   * @param netting its field 20C::NETT; empty if it has none
   * @param trades how many trades it has netted; 0 if it does not say
   */
  record Received(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("reference") String reference,
      @JsonProperty("replaces") String replaces,
      @JsonProperty("valueDate") LocalDate valueDate,
      @JsonProperty("amount") Amount amount,
      @JsonProperty("netting") @JsonInclude(JsonInclude.Include.NON_EMPTY) String netting,
      @JsonProperty("trades") @JsonInclude(JsonInclude.Include.NON_DEFAULT) int trades)
      implements AdviceEvent {
    public Received {
      netting = Objects.requireNonNullElse(netting, "");
    }

    /** The optional fields are no part of the id, since a stored copy may lack them. */
    @Override
    public Posting posting(String key) {
      Received bare = new Received(counterparty, reference, replaces, valueDate, amount, "", 0);
      return equals(bare) ? AdviceEvent.super.posting(key) : posting(bare.posting(key).id());
    }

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

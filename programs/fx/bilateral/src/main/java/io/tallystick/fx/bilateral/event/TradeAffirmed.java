package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Two people state what a counterparty has confirmed by other means than a message. Its chain
 * captures the message that the counterparty would have sent.
 *
 * @param trade our side, as its label
 */
public record TradeAffirmed(
    @JsonProperty("trade") String trade,
    @JsonProperty("counterparty") String counterparty,
    @JsonProperty("receive") Amount receive,
    @JsonProperty("pay") Amount pay,
    @JsonProperty("valueDate") LocalDate valueDate,
    @JsonProperty("isCancellation") boolean isCancellation)
    implements BilateralEvent {
  @Override
  public String text() {
    return "States that %s has confirmed %s %s, by which we %s and %s on %s."
        .formatted(
            counterparty,
            isCancellation ? "the cancellation of the trade" : "the trade",
            trade,
            receive.directed(),
            pay.directed(),
            valueDate);
  }
}

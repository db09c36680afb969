package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/** A stop of all payments to a counterparty, until two people lift it. */
public record PaymentStop(
    @JsonProperty("counterparty") String counterparty,
    @JsonProperty("who") String who,
    @JsonProperty("since") Instant since) {}

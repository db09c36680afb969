package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** A decision on whether a counterparty is paid. */
public sealed interface CounterpartyEvent extends BilateralEvent {
  String counterparty();

  /** One person stops all payments. */
  record Stopped(@JsonProperty("counterparty") String counterparty, @JsonProperty("who") String who)
      implements CounterpartyEvent {
    @Override
    public String text() {
      return "All payments to %s are stopped by %s.".formatted(counterparty, who);
    }
  }

  /** Two people lift the stop of this time. A later stop stays. */
  record Resumed(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("stoppedAt") Instant stoppedAt)
      implements CounterpartyEvent {
    @Override
    public String text() {
      return "Lifts the stop of %s on all payments to %s. Its approved orders then leave."
          .formatted(stoppedAt.truncatedTo(ChronoUnit.SECONDS), counterparty);
    }
  }

  /**
   * Two people let payables pass the limit, up to the risk that they read. All amounts are in
   * dollars.
   *
   * @param despite the changed trades whose payments these payables may repeat
   */
  record Released(
      @JsonProperty("payables") List<FixingName> payables,
      @JsonProperty("exposure") Amount exposure,
      @JsonProperty("overdue") Amount overdue,
      @JsonProperty("limit") Amount limit,
      @JsonProperty("despite") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FixingName> despite)
      implements CounterpartyEvent {
    public Released {
      despite = Objects.requireNonNullElse(despite, List.of());
    }

    @Override
    public String counterparty() {
      return payables.get(0).counterparty();
    }

    @Override
    public String text() {
      return "Lets us pay %s before %s has paid us. It then owes us %s, against a limit of %s.%s%s"
          .formatted(
              FixingName.list(payables),
              counterparty(),
              exposure.text(),
              limit.text(),
              overdue.minor() == 0 ? "" : " Warning: it is overdue with " + overdue.text() + '.',
              despite.isEmpty()
                  ? ""
                  : " Warning: this may repeat our payment for the changed trade "
                      + FixingName.list(despite)
                      + ", which has not come back.");
    }
  }
}

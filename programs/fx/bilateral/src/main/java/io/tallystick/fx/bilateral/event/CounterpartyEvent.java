package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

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
   */
  record Released(
      @JsonProperty("payables") List<FixingName> payables,
      @JsonProperty("exposure") Amount exposure,
      @JsonProperty("overdue") Amount overdue,
      @JsonProperty("limit") Amount limit)
      implements CounterpartyEvent {
    @Override
    public String counterparty() {
      return payables.get(0).counterparty();
    }

    @Override
    public String text() {
      return "Lets us pay %s before %s has paid us. It then owes us %s, against a limit of %s.%s"
          .formatted(
              payables.stream().map(FixingName::toString).collect(Collectors.joining(", ")),
              counterparty(),
              exposure.text(),
              limit.text(),
              overdue.minor() == 0 ? "" : " Warning: it is overdue with " + overdue.text() + '.');
    }
  }
}

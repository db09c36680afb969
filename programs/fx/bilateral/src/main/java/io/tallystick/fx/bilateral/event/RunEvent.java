package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** A payment run: a currency's orders of one value date, which one approval covers. */
public sealed interface RunEvent extends BilateralEvent {
  /**
   * The row that two people approve.
   *
   * @param number among the runs of its currency and value date, from 1
   * @param digest of the digests of all its orders, each of which covers the order's attempt
   * @param shortfall the minor units that its orders may take from orders that have left for later
   *     dates
   */
  record Approved(
      @JsonProperty("valueDate") LocalDate valueDate,
      @JsonProperty("number") int number,
      @JsonProperty("total") Amount total,
      @JsonProperty("orders") int orders,
      @JsonProperty("cutOff") Instant cutOff,
      @JsonProperty("digest") String digest,
      @JsonProperty("shortfall") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long shortfall)
      implements RunEvent {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Such as {@code USD/2026-01-07/1}. */
    public String name() {
      return total.currency() + '/' + valueDate + '/' + number;
    }

    @Override
    public String text() {
      return "Payment run %s: %s in %d %s. The cut-off is %s."
          .formatted(
              name(), total.text(), orders, orders == 1 ? "order" : "orders", TIME.format(cutOff));
    }
  }

  /**
   * A part of a run's content. All parts are in one step, which precedes the request for approval.
   *
   * @param at by the desk's clock, which also decides when a run is due
   * @param orders their digests
   * @param remarks lines for the approver
   * @param isScheduled whether the schedule has caused the run, and no person. Only then may a
   *     server submit its request
   */
  record Listed(
      @JsonProperty("run") Approved run,
      @JsonProperty("at") Instant at,
      @JsonProperty("orders") List<String> orders,
      @JsonProperty("remarks") List<String> remarks,
      @JsonProperty("scheduled") @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isScheduled)
      implements RunEvent {
    @Override
    public String text() {
      return "Lists a part of the payment run %s.".formatted(run.name());
    }
  }

  /** Takes the id of the run's {@link Approved}, so that a late signature requests nothing. */
  record Lapsed(@JsonProperty("run") Approved run) implements RunEvent {
    @Override
    public String text() {
      return "The payment run %s has lapsed, since its request was not signed."
          .formatted(run.name());
    }
  }
}

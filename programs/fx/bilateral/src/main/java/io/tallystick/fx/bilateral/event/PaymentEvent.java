package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/** The settlement of a fixing's payables and receivables, apart from receipts. */
public sealed interface PaymentEvent extends BilateralEvent {
  FixingName fixing();

  /**
   * The order of a payable, in one chain with its money.
   *
   * @param attempt see {@link OrderReference}
   */
  record Ordered(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("attempt") int attempt,
      @JsonProperty("amount") Amount amount)
      implements PaymentEvent {
    @Override
    public String text() {
      return "Orders the payment of %s for %s.".formatted(amount.text(), fixing);
    }
  }

  /**
   * An order's money has come back, in one chain with the refund.
   *
   * @param refund negative if a refund is taken back, because the bank did pay
   */
  record Refunded(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("attempt") int attempt,
      @JsonProperty("refund") Amount refund)
      implements PaymentEvent {
    @Override
    public String text() {
      return refund.minor() > 0
          ? "%s of an order has come back, so the payable of %s is open again."
              .formatted(refund.text(), fixing)
          : "The bank has paid the refunded %s for %s after all.".formatted(refund.text(), fixing);
    }
  }

  /** An order will never be booked: it was withdrawn, or the bank paid it before a recovery. */
  record Stopped(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("attempt") int attempt,
      @JsonProperty("currency") String currency)
      implements PaymentEvent {
    @Override
    public String text() {
      return "The %s order for %s will not be booked.".formatted(currency, fixing);
    }
  }

  /** An operator has a payable ordered again, under the reference of this attempt. */
  record Renewed(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("attempt") int attempt,
      @JsonProperty("currency") String currency)
      implements PaymentEvent {
    @Override
    public String text() {
      return "The %s payable of %s is ordered again.".formatted(currency, fixing);
    }
  }

  /**
   * Two people let a fixing's orders pass the counterparty's limit, up to the risk that they read.
   * All amounts are in dollars.
   *
   * @param despite see {@link CounterpartyEvent.Released}
   */
  record Released(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("exposure") Amount exposure,
      @JsonProperty("overdue") Amount overdue,
      @JsonProperty("limit") Amount limit,
      @JsonProperty("despite") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FixingName> despite)
      implements PaymentEvent {
    public Released {
      despite = Objects.requireNonNullElse(despite, List.of());
    }

    @Override
    public String text() {
      return new CounterpartyEvent.Released(List.of(fixing), exposure, overdue, limit, despite)
          .text();
    }
  }

  /**
   * Two people set a payable off against a receivable, one of which is the refund of a changed
   * trade. It moves no money, since both are in the counterparty's account.
   *
   * @param fixing has the payable
   */
  record SetOff(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("receivable") FixingName receivable,
      @JsonProperty("amount") Amount amount)
      implements PaymentEvent {
    @Override
    public String text() {
      return "States that %s has agreed to set off %s of our payable %s against our receivable %s. Neither bank pays it."
          .formatted(fixing.counterparty(), amount.text(), fixing, receivable);
    }
  }

  /** Two people end the open rest of a payable or receivable, in one chain with its money. */
  record WrittenOff(
      @JsonProperty("fixing") FixingName fixing, @JsonProperty("amount") Amount amount)
      implements PaymentEvent {
    @Override
    public String text() {
      return amount.minor() > 0
          ? "Writes off %s that %s owes us for %s. We bear the loss."
              .formatted(amount.text(), fixing.counterparty(), fixing)
          : "Writes off %s that we owe %s for %s. It is never paid."
              .formatted(amount.text(), fixing.counterparty(), fixing);
    }
  }
}

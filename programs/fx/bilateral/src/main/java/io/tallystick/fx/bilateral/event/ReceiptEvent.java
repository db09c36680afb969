package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A receipt is a settlement bank's entry in a counterparty's account. A negative one is a debit
 * that no order on the ledger explains.
 */
public sealed interface ReceiptEvent extends BilateralEvent {
  String counterparty();

  /** The name of the entry in commands. */
  String receipt();

  /**
   * In one chain with the entry's money.
   *
   * @param remittance the payer's text; may be empty
   */
  record Booked(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("receipt") String receipt,
      @JsonProperty("amount") Amount amount,
      @JsonProperty("remittance") String remittance)
      implements ReceiptEvent {
    @Override
    public String text() {
      return "Books the entry %s, %s.".formatted(receipt, describe(amount, counterparty));
    }
  }

  /** The bank has reversed the entry, or two people have reopened it. */
  record Undone(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("receipt") String receipt,
      @JsonProperty("amount") Amount amount)
      implements ReceiptEvent {
    @Override
    public String text() {
      return "Takes back the entry %s, %s. Whatever it settled is open again."
          .formatted(receipt, describe(amount, counterparty));
    }
  }

  /**
   * Moves no money, since receipts and fixings share the counterparty's account.
   *
   * @param amount the part of the receipt that settles the fixing
   */
  record Applied(
      @JsonProperty("receipt") String receipt,
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("amount") Amount amount)
      implements ReceiptEvent {
    @Override
    public String counterparty() {
      return fixing.counterparty();
    }

    @Override
    public String text() {
      return "Settles %s of %s with the entry %s.".formatted(amount.text(), fixing, receipt);
    }
  }

  /** In one chain with a receipt that falls short by no more than its currency's tolerance. */
  record Claimed(
      @JsonProperty("receipt") String receipt,
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("amount") Amount amount)
      implements ReceiptEvent {
    @Override
    public String counterparty() {
      return fixing.counterparty();
    }

    @Override
    public String text() {
      return "The entry %s leaves a claim of %s on the receivable %s."
          .formatted(receipt, amount.text(), fixing);
    }
  }

  /**
   * Two people turn the rest of a credit into a payable, or that of a debit into a receivable.
   *
   * @param terms of the new fixing, which has one amount
   */
  record Repaid(
      @JsonProperty("receipt") String receipt, @JsonProperty("terms") FixingEvent.Made terms)
      implements ReceiptEvent {
    @Override
    public String counterparty() {
      return terms.fixing().counterparty();
    }

    @Override
    public String text() {
      return "Repays the entry %s of %s: by %s we %s."
          .formatted(receipt, counterparty(), terms.fixing(), terms.payments());
    }
  }

  /** Two people end the rest of a receipt, in one chain with its money. */
  record WrittenOff(
      @JsonProperty("counterparty") String counterparty,
      @JsonProperty("receipt") String receipt,
      @JsonProperty("amount") Amount amount)
      implements ReceiptEvent {
    @Override
    public String text() {
      return "Writes off the entry %s, %s. %s"
          .formatted(
              receipt,
              describe(amount, counterparty),
              amount.minor() > 0 ? "We keep the money." : "We bear the loss.");
    }
  }

  private static String describe(Amount amount, String counterparty) {
    return amount.minor() > 0
        ? "a credit of " + amount.text() + " from " + counterparty
        : "a debit of " + amount.text() + " for " + counterparty;
  }
}

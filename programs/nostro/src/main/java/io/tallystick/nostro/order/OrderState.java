package io.tallystick.nostro.order;

import java.util.Locale;
import java.util.stream.Stream;

/** State of an order at the bank. {@link OrderRules} decides how it changes. */
public enum OrderState {
  /** Its file is written; the bank has not answered. */
  ORDERED(1),
  ACCEPTED(2),

  /** The bank rejected it; the money is refunded. */
  REJECTED(3),

  /** The payee's bank returned the money. */
  RETURNED(4),

  /** The bank has booked the debit. */
  EXECUTED(5);

  private final int number;

  OrderState(int number) {
    this.number = number;
  }

  /** The number of the state in the ledger, which never changes. */
  public int number() {
    return number;
  }

  /** The state of a number in the ledger. */
  public static OrderState numbered(int number) {
    return Stream.of(values()).filter(state -> state.number == number).findFirst().orElseThrow();
  }

  /** Whether the payment has failed, so that the payee does not keep the money. */
  public boolean isMoneyBack() {
    return this == REJECTED || this == RETURNED;
  }

  /** As commands print it. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}

package io.tallystick.nostro.match;

/** Where the money of a payment is booked. The names are stored. */
public enum Place {
  /** Nowhere yet: it may be booked already under another report. */
  HELD,
  SUSPENSE,
  /** With a member, as its pay-in. */
  PAID_IN,
  /** With a member, by a decision of operators. */
  ASSIGNED,
  /** On the network's own account. */
  NETWORK,
  /** It is the debit or the return of a payment order. */
  ORDER,
  /** It cancels out with other payments, such as a credit with its reversal. */
  OFFSET,
  /** It is the money of a pay-in or draw that an operator entered. */
  TYPED,
  /** It was returned to its payer or corrected manually, which cannot be undone. */
  CLOSED,
  /** Nowhere: its parts are payments of their own. */
  BATCH,
  /** Nowhere: operators decided that the bank never booked it. */
  VOID,
  /** It moves cash to or from the account's sweep account, and changes no member's money. */
  SWEEP;

  /** Whether the ledger's copy of the bank account includes the payment. */
  public boolean isBooked() {
    return this != HELD && this != BATCH && this != VOID;
  }

  /** Whether members' money, an order or a manual pay-in accounts for the payment. */
  public boolean isAttributed() {
    return isBooked() && this != SUSPENSE;
  }

  /** Whether the payment's money is still there, neither cancelled nor paid back. */
  boolean holdsMoney() {
    return isBooked() && this != OFFSET && this != CLOSED;
  }

  public boolean isOfMember() {
    return this == PAID_IN || this == ASSIGNED;
  }

  /** Whether the payment waits for operators. */
  public boolean isOpen() {
    return this == HELD || this == SUSPENSE;
  }
}

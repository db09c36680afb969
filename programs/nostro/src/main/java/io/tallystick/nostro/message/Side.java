package io.tallystick.nostro.message;

/** Whether an entry increases or decreases the account's balance at the bank. */
public enum Side {
  CREDIT,
  DEBIT;

  /** The amount with its sign on the account: positive for a credit. */
  public long signed(long amount) {
    return this == CREDIT ? amount : -amount;
  }

  /** The side of a reversal of this side. */
  public Side opposite() {
    return this == CREDIT ? DEBIT : CREDIT;
  }
}

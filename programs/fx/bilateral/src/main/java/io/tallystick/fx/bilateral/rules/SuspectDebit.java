package io.tallystick.fx.bilateral.rules;

/**
 * A debit of the nostro account that may have paid a payable already, and therefore holds it.
 *
 * @param name that of the receipt, the order or the statement's entry, as commands take it
 */
public record SuspectDebit(Kind kind, String name, String text) {
  public enum Kind {
    /** An open item of the counterparty. */
    UNAPPLIED,
    /** The debit of an order whose cancellation the bank had confirmed. */
    CANCELLED_ORDER,
    /** An unidentified debit of the payable's amount. */
    EQUAL_AMOUNT
  }
}

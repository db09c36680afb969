package io.tallystick.nostro.message;

/**
 * The other side of an entry: the payer of a credit, the payee of a debit. Parts that the bank does
 * not state are empty.
 *
 * @param account IBAN or account number without blanks
 * @param bic the party's own, such as that of a bank that pays for itself
 * @param agent BIC of the bank that keeps the party's account; it does not identify the party
 */
public record Counterparty(String account, String bic, String name, String agent) {
  public static final Counterparty UNKNOWN = new Counterparty("", "", "");

  /** A party whose bank is not stated. */
  public Counterparty(String account, String bic, String name) {
    this(account, bic, name, /* agent= */ "");
  }
}

package io.tallystick.nostro.message;

/**
 * The other side of an entry: the payer of a credit, the payee of a debit. Parts that the bank does
 * not state are empty.
 *
 * @param account IBAN or account number without blanks
 * @param bic the party's own, such as that of a bank that pays for itself
 * @param agent BIC of the bank that keeps the party's account; it does not identify the party
 * @param isCompany whether its BIC identifies it as a customer ({@code AnyBIC}, field 50A), and not
 *     as a bank
 */
public record Counterparty(
    String account,
    String bic,
    String name,
    String agent,
    PostalAddress address,
    boolean isCompany) {
  public static final Counterparty UNKNOWN = new Counterparty("", "", "");

  /** A party without an address. */
  public Counterparty(String account, String bic, String name, String agent) {
    this(account, bic, name, agent, PostalAddress.NONE, /* isCompany= */ false);
  }

  /** A party whose bank is not stated. */
  public Counterparty(String account, String bic, String name) {
    this(account, bic, name, /* agent= */ "");
  }

  Counterparty with(PostalAddress stated) {
    return new Counterparty(account, bic, name, agent, stated, isCompany);
  }

  /** Returns a copy whose account is kept by this bank. */
  Counterparty at(String bank) {
    return new Counterparty(account, bic, name, bank, address, isCompany);
  }

  /** The BIC of the bank that keeps its account, which a bank may do itself; empty if unknown. */
  public String bank() {
    return agent.isEmpty() && !isCompany ? bic : agent;
  }
}

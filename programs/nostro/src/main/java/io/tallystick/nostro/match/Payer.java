package io.tallystick.nostro.match;

import io.tallystick.nostro.message.Counterparty;

/**
 * The other party of a payment, as far as it tells two payments apart.
 *
 * @param account hash of the account's last characters, which an IBAN shares with the national
 *     number; 0 if not stated
 * @param bank hash of the party's own BIC without its branch; 0 if not stated
 * @param name as the bank writes it; empty if not stated
 * @param member whom the report names; empty for none
 */
public record Payer(long account, long bank, String name, String member) {
  /** Stands for the payers of a batch. */
  public static final Payer SEVERAL = new Payer(0, 0, "", "*");

  private static final int ACCOUNT_END = 7;
  private static final int BANK_CODE = 8;

  /** The payer of an entry. */
  public static Payer of(Counterparty party, String member) {
    String account = party.account();
    String end = account.substring(Math.max(0, account.length() - ACCOUNT_END));
    int first = 0;
    while (first < end.length() && end.charAt(first) == '0') {
      first++;
    }
    String bic = party.bic();
    return new Payer(
        Hashes.of(end.substring(first)),
        Hashes.of(bic.substring(0, Math.min(bic.length(), BANK_CODE))),
        party.name(),
        member);
  }

  /** Whether these are certainly two parties. A member may pay from several accounts. */
  boolean differsFrom(Payer other) {
    if (isSeveral() || other.isSeveral()) {
      // A batch's total may bear the name of one of its payers.
      return false;
    }
    if (!member.isEmpty() && !other.member.isEmpty()) {
      return !member.equals(other.member);
    }
    return differ(account, other.account) || differ(bank, other.bank);
  }

  /**
   * Whether one is a member and the other has an account that is not a member's.
   *
   * @param isLinked whether the bank's reference links both reports. That outweighs a member's name
   *     in a text, but not its account or BIC: banks use their references again.
   */
  boolean isStrangerTo(Payer other, boolean isLinked) {
    if (member.isEmpty() == other.member.isEmpty() || isSeveral() || other.isSeveral()) {
      return false;
    }
    Payer stranger = member.isEmpty() ? this : other;
    Payer known = member.isEmpty() ? other : this;
    return stranger.account != 0
        && stranger.account != known.account
        && (!isLinked || known.account != 0 || known.bank != 0);
  }

  /** Whether only the names suggest two parties. Formats cut names off at different lengths. */
  boolean isNamedOtherwise(Payer other) {
    if (isSeveral() != other.isSeveral()) {
      return identity() != 0 && other.identity() != 0;
    }
    if (name.isEmpty()
        || other.name.isEmpty()
        || (identity() != 0 && identity() == other.identity())) {
      return false;
    }
    String own = letters(name);
    String others = letters(other.name);
    return !own.contains(others) && !others.contains(own);
  }

  /** Equal for reports that name the same party in the same way; 0 if the party is unknown. */
  long identity() {
    if (!member.isEmpty()) {
      return Hashes.of(member);
    }
    return account != 0 ? account : bank;
  }

  /** Whether it is exactly one member. */
  boolean isMember() {
    return !member.isEmpty() && !isSeveral();
  }

  private boolean isSeveral() {
    return member.equals(SEVERAL.member);
  }

  private static boolean differ(long one, long other) {
    return one != 0 && other != 0 && one != other;
  }

  private static String letters(String name) {
    StringBuilder letters = new StringBuilder();
    name.codePoints()
        .filter(Character::isLetterOrDigit)
        .map(Character::toUpperCase)
        .forEach(letters::appendCodePoint);
    return letters.toString();
  }
}

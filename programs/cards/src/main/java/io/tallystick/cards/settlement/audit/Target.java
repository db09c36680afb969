package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Movement;
import java.util.Optional;
import java.util.regex.Pattern;

/** The accounts whose credits give a member or a cardholder money. */
public enum Target {
  /** A settlement account, collateral, a member's debt, or the network's claim on a member. */
  FUNDS("pay-in", "an approval or a bank entry"),
  POSITION("correction", "an approval or a clearing record"),
  /** A card, or its debt. */
  CARD("card credit", "an approval or a clearing record"),
  /**
   * The other side of an issuer's cards. Only what an acceptor's key can move there is examined.
   */
  ISSUER("card debit", "an approval or a clearing record");

  private static final Pattern CARD_ACCOUNT = Pattern.compile("(owes:)?tok:\\d+:\\p{XDigit}+:\\d+");

  private final String credit;
  private final String backing;

  Target(String credit, String backing) {
    this.credit = credit;
    this.backing = backing;
  }

  /** What a movement credits; empty for any other account. */
  public static Optional<Target> of(Movement movement) {
    String account = movement.credit();
    if (CardholderAccounts.isIssuer(account)) {
      return Optional.of(ISSUER);
    }
    if (CardholderAccounts.includes(account)) {
      return CARD_ACCOUNT.matcher(account).matches() ? Optional.of(CARD) : Optional.empty();
    }
    if (!account.endsWith(':' + movement.ledger())) {
      return Optional.empty();
    }
    if (AccountKind.POSITION.includes(account)) {
      return Optional.of(POSITION);
    }
    return isFunds(account) || isDebt(account) || Accounts.isCovered(account)
        ? Optional.of(FUNDS)
        : Optional.empty();
  }

  static boolean isFunds(String account) {
    return AccountKind.SETTLEMENT.includes(account) || AccountKind.COLLATERAL.includes(account);
  }

  static boolean isDebt(String account) {
    return account.startsWith("cards-owes:");
  }

  /** What such a credit is called. */
  public String credit() {
    return credit;
  }

  /** What must back it. */
  public String backing() {
    return backing;
  }
}

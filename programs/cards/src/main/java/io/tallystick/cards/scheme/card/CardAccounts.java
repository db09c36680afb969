package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Set;

/**
 * The three accounts between which a card's money moves.
 *
 * @param token names the card's own account
 * @param issuer the member
 */
public record CardAccounts(String token, String issuer, String currency) {

  /** The accounts of a transfer between a card, or its debt, and its issuer. */
  public static CardAccounts of(Movement movement) {
    Movement toIssuer = CardholderAccounts.isIssuer(movement.credit()) ? movement : movement.back();
    return new CardAccounts(
        CardholderAccounts.token(toIssuer.debit()),
        Accounts.memberOf(toIssuer.credit()),
        movement.ledger());
  }

  public String issuerAccount() {
    return CardholderAccounts.issuer(issuer, currency);
  }

  public String debtAccount() {
    return CardholderAccounts.debt(token);
  }

  /** The card's own account is last, so that the others exist wherever it does. */
  public List<AccountDraft> drafts() {
    return List.of(
        draft(issuerAccount()),
        draft(debtAccount(), "credits_must_not_exceed_debits"),
        draft(token, "debits_must_not_exceed_credits"));
  }

  private AccountDraft draft(String name, String... flags) {
    return new AccountDraft(name, currency, CardholderAccounts.CODE, Set.of(flags));
  }

  /** From the card to its issuer. */
  public Movement debit(long amount) {
    return new Movement(token, issuerAccount(), amount, currency);
  }

  /** Adds to the debt, which no balance can refuse. */
  Posting charge(Id id, long amount) {
    return Posting.of(
        id, Code.CHARGE, new Movement(debtAccount(), issuerAccount(), amount, currency));
  }

  Posting credit(Id id, long amount) {
    return Posting.of(id, Code.CREDIT, debit(amount).back());
  }

  /** Repays as much of the debt as the card has available; usually that moves 0. */
  Posting repayment(Id id) {
    return repayment(id, Long.MAX_VALUE);
  }

  Posting repayment(Id id, long amountMax) {
    return Posting.of(id, Code.REPAYMENT, new Movement(token, debtAccount(), amountMax, currency))
        .asProbe()
        .upToAvailable();
  }

  Posting hold(Id id, long amount, int seconds) {
    return Posting.of(id, Code.HOLD, debit(amount)).with(Phase.holding(seconds));
  }
}

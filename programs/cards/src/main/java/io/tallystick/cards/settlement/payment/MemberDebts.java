package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.settlement.CollateralDrawn;
import io.tallystick.cards.scheme.event.settlement.DebtWrittenOff;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.nostro.event.DebtRepaid;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Ends members' debts other than by a pay-in: from collateral, or at the network's expense. It also
 * returns to the network what it had covered. Not thread-safe.
 */
public final class MemberDebts {
  private final Ledger ledger;
  private final Treasury treasury;
  private final Ids ids = new Ids();

  public MemberDebts(Ledger ledger) {
    this.ledger = ledger;
    this.treasury = new Treasury(ledger);
  }

  /** Requests that a member's collateral repays its debt. A second person approves it. */
  public PaymentOutcome draw(Payment drawn, String who) {
    String member = drawn.member();
    String currency = drawn.currency();
    String funds = Accounts.settlement(member, currency);
    CollateralDrawn draw =
        new CollateralDrawn(member, currency, drawn.amount(), drawn.reference(), who);
    Booking booking = CardPayments.booking(attempt -> draw.posting(ids, attempt));
    if (treasury.isBooked(booking)) {
      return PaymentOutcome.DONE_BEFORE;
    }
    Evidence debt = requireOwed(drawn);
    Funds own = new WindowReads(ledger).funds(List.of(member), currency).get(member);
    long collateral = Math.max(0, own.collateral().available());
    if (collateral < drawn.amount()) {
      throw CardError.NOTHING_TO_DRAW.error(
          member + " has collateral of " + Money.named(collateral, currency));
    }
    Evidence evidence = debt.and("Its collateral is " + Money.named(collateral, currency) + '.');
    // Exact, so that the approval fails if the member has repaid the debt meanwhile.
    Movement repaid =
        new Movement(funds, Accounts.debt(member, currency), drawn.amount(), currency);
    return FourEyes.request(ledger, booking, evidence, row -> List.of(repay(row, repaid)));
  }

  /**
   * Requests that the network bears a member's debt. A second person approves it. The debt becomes
   * the network's own, which its claim and then its funds repay.
   */
  public PaymentOutcome writeOff(Payment lost, String who) {
    String member = lost.member();
    String currency = lost.currency();
    DebtWrittenOff writeOff =
        new DebtWrittenOff(member, currency, lost.amount(), lost.reference(), who);
    Booking booking = CardPayments.booking(attempt -> writeOff.posting(ids, attempt));
    if (treasury.isBooked(booking)) {
      return PaymentOutcome.DONE_BEFORE;
    }
    Evidence evidence = requireOwed(lost).and(kept(member));
    long collateral = ledger.balance(Accounts.collateral(member, currency)).available();
    if (collateral > 0) {
      throw CardError.COLLATERAL_NOT_DRAWN.error(
          "%s has collateral of %s: use it first, with cards member draw"
              .formatted(member, Money.named(collateral, currency)));
    }
    ledger.open(List.of(MemberAccounts.debt(MemberName.NETWORK, currency)));
    return FourEyes.request(ledger, booking, evidence, row -> List.of());
  }

  /** For the approver: what a member can take out once it owes nothing. */
  private String kept(String member) {
    List<String> amounts = new ArrayList<>();
    for (String currency : new Catalogue(ledger).member(member).currencies()) {
      List<String> accounts =
          List.of(
              Accounts.position(member, currency),
              Accounts.settlement(member, currency),
              Accounts.collateral(member, currency));
      long worth =
          ledger.balances(accounts, Ledger.NOW).values().stream().mapToLong(Balances::net).sum();
      if (worth > 0) {
        amounts.add(Money.named(worth, currency));
      }
    }
    return "It keeps " + (amounts.isEmpty() ? "nothing" : String.join(", ", amounts)) + '.';
  }

  /** Refuses more than the member owes. Returns its debt, for the approver. */
  private Evidence requireOwed(Payment payment) {
    long debt = -ledger.balance(Accounts.debt(payment.member(), payment.currency())).net();
    String owes = payment.member() + " owes " + payment.text(debt);
    if (debt < payment.amount()) {
      throw CardError.AMOUNT_ABOVE_DEBT.error(owes);
    }
    return Evidence.NONE.and(owes + '.');
  }

  /**
   * Credits the network with the part of each claim that its member no longer owes. So a repayment
   * goes to the member's other debts first, since those are missing at the bank.
   */
  public void releaseClaims(Collection<Member> members) {
    Map<String, Balances> balances =
        ledger.balances(Member.accounts(members, Accounts::covered, Accounts::debt), Ledger.NOW);
    for (Member member : members) {
      for (String currency : member.currencies()) {
        String account = Accounts.covered(member.code(), currency);
        Balances claim = balances.get(account);
        long repaid = claim.net() + balances.get(Accounts.debt(member.code(), currency)).net();
        if (repaid > 0) {
          String network = Accounts.settlement(MemberName.NETWORK, currency);
          release(new Movement(account, network, repaid, currency), claim);
        }
      }
    }
  }

  private void release(Movement repaid, Balances claim) {
    String currency = repaid.ledger();
    AccountDraft debt = MemberAccounts.debt(MemberName.NETWORK, currency);
    ledger.open(List.of(debt));
    // Two programs that read the same claim use the same id, so that only one releases it.
    String key = "claim-released/" + repaid.debit() + '/' + claim.debitsPosted();
    // In the same chain, or the network could spend a claim that was written off.
    Movement writtenOff = new Movement(repaid.credit(), debt.name(), repaid.amount(), currency);
    new ChainAttempts(ledger)
        .send(
            attempt -> {
              Posting row = Posting.of(ids.of(key, attempt), Code.COVERED_DEBT, repaid);
              return Ops.chain(List.of(row, repay(row, writtenOff).asProbe()));
            });
  }

  private Posting repay(Posting credit, Movement movement) {
    return new DebtRepaid().posting(ids.of("repaid/" + KeyedIds.hex(credit.id())), movement);
  }
}

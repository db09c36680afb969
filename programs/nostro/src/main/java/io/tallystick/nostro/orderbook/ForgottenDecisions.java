package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.DebtRules;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.OperatorDecisions;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/** Ends the pay-outs that wait after a recovery, each time with a second person's approval. */
public final class ForgottenDecisions {
  /** A chain that waits for approval has at most 256 rows. */
  private static final int RELEASES_MAX = 250;

  private final MemberMoney money;
  private final BankTables tables;
  private final OperatorDecisions decisions;

  /** Decisions on what the program's {@link ForgottenPayOuts} has last read. */
  public ForgottenDecisions(MemberMoney money, BankTables tables) {
    this.money = money;
    this.tables = tables;
    this.decisions = OrderBook.of(money).forgotten().payOuts().decisions();
  }

  /** States that the bank has not paid them and will not, so that they may be made. */
  public PaymentOutcome release(List<Undecided> unpaid) {
    List<Posting> rows = unpaid.stream().distinct().map(decisions::release).toList();
    PaymentOutcome all = PaymentOutcome.DONE_BEFORE;
    for (int from = 0; from < rows.size(); from += RELEASES_MAX) {
      PaymentOutcome part = request(rows.subList(from, Math.min(rows.size(), from + RELEASES_MAX)));
      all = all == PaymentOutcome.WAITING ? all : part;
    }
    return all;
  }

  /** Uses the reference up without moving money. */
  public PaymentOutcome withdraw(Undecided payOut, String who) {
    List<Posting> rows = new ArrayList<>(List.of(decisions.withdrawal(payOut)));
    String key = payOut.terms().key();
    // The next return of the item then takes another number.
    if (payOut.terms().member().equals(PaymentOrder.PAYER)
        && money.ledger().find(money.ids().state(key, 1)).isEmpty()) {
      rows.add(new OrderRows(money).withdrawal(key, who));
    }
    return request(rows);
  }

  /** Whether the ledger loads the statement that will show the pay-out's debit. */
  public boolean hasStatements(PayOutTerms terms) {
    return !terms.names().isEmpty()
        && tables.nostros().stream().anyMatch(one -> one.currency().equals(terms.currency()));
  }

  /**
   * States that the bank has paid a pay-out without a nostro account, and debits the member. What
   * it lacks becomes its debt.
   *
   * @throws TallystickException {@code order_has_nostro}, {@code member_unknown}
   */
  public PaymentOutcome confirm(Undecided payOut) {
    PayOutTerms terms = payOut.terms();
    if (hasStatements(terms)) {
      throw BankError.ORDER_HAS_NOSTRO.error(
          terms.key()
              + " is booked with its debit: load the bank's statement. If the debit does not name"
              + " it, assign that item to the member and withdraw the pay-out");
    }
    if (!money.has(terms.member(), terms.currency())) {
      throw ProgramError.MEMBER_UNKNOWN.error(
          "%s has no account in %s: load the tables again first"
              .formatted(terms.member(), terms.currency()));
    }
    Nostro none = Nostro.unlisted(terms.currency());
    DebtRules debts = money.debts();
    String key = "forgotten " + terms.key();
    List<Posting> rows = new ArrayList<>(List.of(decisions.confirmation(payOut)));
    rows.addAll(debts.charge(terms.member(), none, terms.amount(), key));
    rows.addAll(
        money.takeBack(
            terms.member(), terms.amount(), none, key, "forgotten pay-out " + terms.reference()));
    PaymentOutcome outcome = request(rows);
    debts.collect(List.of(terms.member()));
    return outcome;
  }

  private PaymentOutcome request(List<Posting> rows) {
    return Approvals.request(money, rows, Evidence.NONE)
        ? PaymentOutcome.DONE
        : PaymentOutcome.WAITING;
  }
}

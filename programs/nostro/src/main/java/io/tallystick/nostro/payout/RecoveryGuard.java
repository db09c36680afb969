package io.tallystick.nostro.payout;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.ForgottenOrders;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The checks that keep a program from making a payment again that a recovery has forgotten. */
final class RecoveryGuard {
  /** Unlike {@link Due#NOW} it makes a refused return wait, so that a withdrawal can end it. */
  private static final Due OF_NEW_RETURN = Due.at(Long.MAX_VALUE - 1);

  private final MemberMoney money;
  private final BankProgram program;
  private final BankTables tables;

  RecoveryGuard(MemberMoney money, BankProgram program, BankTables tables) {
    this.money = money;
    this.program = program;
    this.tables = tables;
  }

  /** See {@link ForgottenPayOuts#isPaid}. */
  boolean isPaid(PayOut payOut, Nostro.Use use, Supplier<Due> due) {
    Predicate<BankTrace> isOfAnother =
        debit -> forgotten().isOfAnother(debit, payOut.member(), tables);
    return forgotten().payOuts().isPaid(() -> terms(payOut, use), due, isOfAnother);
  }

  /**
   * Like {@link #isPaid}, just before a member's money moves. It also refuses money that the bank
   * may have paid under another reference.
   */
  boolean isPaidElseFree(PayOut payOut, Nostro.Use use, String who) {
    if (isPaid(payOut, use, () -> OrderBook.of(money).due(payOut.key()))) {
      return true;
    }
    ForgottenPayOuts payOuts = forgotten().payOuts();
    if (payOuts.wasRestored()) {
      PayOutTerms terms = terms(payOut, use);
      forgotten()
          .requireDebitsAssigned(
              terms,
              program.payment(money.ledger(), payOut, Booker.OPERATOR, who).quotes(),
              tables);
      payOuts.requireUnreserved(
          terms,
          amount ->
              program
                  .payment(money.ledger(), payOut.withAmount(amount), Booker.OPERATOR, who)
                  .refuseUnfunded());
    }
    return false;
  }

  /** Checks the return of a credit, whose open item may have had another name. */
  boolean isPaidElseFree(PaymentOrder toPayer) {
    PayOutTerms terms = forgotten().terms(toPayer);
    OrderBook orders = OrderBook.of(money);
    Supplier<Due> due =
        () -> orders.due(terms.key()).equals(Due.NOW) ? OF_NEW_RETURN : orders.due(terms.key());
    if (forgotten().payOuts().isPaid(() -> terms, due)) {
      return true;
    }
    forgotten().requireDebitsAssigned(terms, List.of(), tables);
    if (forgotten().payOuts().reservedBeside(terms) > 0) {
      throw ProgramError.PAY_OUT_UNDECIDED.error(
          "the bank may have returned this credit before a recovery: end the undecided returns in"
              + " bank reconcile first");
    }
    return false;
  }

  private PayOutTerms terms(PayOut payOut, Nostro.Use use) {
    String currency = payOut.currency();
    Optional<Instruction> payee = tables.findInstruction(payOut.member(), currency);
    Optional<Nostro> nostro = tables.payingFrom(currency, use);
    if (payee.isEmpty() || nostro.isEmpty()) {
      return new PayOutTerms(
          payOut.member(), currency, payOut.reference(), payOut.amount(), List.of());
    }
    int scale = program.scale(money.ledger(), currency);
    return forgotten().terms(payOut.order(scale, payee.get(), nostro.get()));
  }

  private ForgottenOrders forgotten() {
    return OrderBook.of(money).forgotten();
  }
}

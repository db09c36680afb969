package io.tallystick.nostro.desk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.ForgottenOrders;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.PayOutTerms;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.function.Supplier;

/** The checks that keep a program from making a payment again that a recovery has forgotten. */
final class RecoveryGuard {
  /** Unlike {@link Due#NOW} it makes a refused return wait, so that a withdrawal can end it. */
  private static final Due OF_NEW_RETURN = Due.at(Long.MAX_VALUE - 1);

  private final Ledger ledger;
  private final BankProgram program;
  private final BankTables tables;
  private final OrderBook orders;
  private final ForgottenOrders forgotten;

  RecoveryGuard(Ledger ledger, BankProgram program, BankTables tables, OrderBook orders) {
    this.ledger = ledger;
    this.program = program;
    this.tables = tables;
    this.orders = orders;
    this.forgotten = orders.forgotten();
  }

  /** See {@link ForgottenPayOuts#isPaid}. */
  boolean isPaid(PayOut payOut, Nostro.Use use, Supplier<Due> due) {
    return forgotten
        .payOuts()
        .isPaid(
            () -> terms(payOut, use),
            due,
            debit -> forgotten.isOfAnother(debit, payOut.member(), tables));
  }

  /**
   * Like {@link #isPaid}, just before a member's money moves. It also refuses money that the bank
   * may have paid under another reference.
   */
  boolean isPaidElseFree(PayOut payOut, Nostro.Use use, String who) {
    String key = PaymentOrder.payOut(payOut.member(), payOut.currency(), payOut.reference());
    if (isPaid(payOut, use, () -> orders.due(key))) {
      return true;
    }
    if (forgotten.payOuts().wasRestored()) {
      PayOutTerms terms = terms(payOut, use);
      forgotten.requireDebitsAssigned(terms, tables);
      forgotten
          .payOuts()
          .requireUnreserved(
              terms,
              amount -> program.payment(ledger, payOut.withAmount(amount), who).refuseUnfunded());
    }
    return false;
  }

  /** Checks the return of a credit, whose open item may have had another name. */
  boolean isPaidElseFree(PaymentOrder toPayer) {
    PayOutTerms terms = forgotten.terms(toPayer);
    Supplier<Due> due =
        () -> orders.due(terms.key()).equals(Due.NOW) ? OF_NEW_RETURN : orders.due(terms.key());
    if (forgotten.payOuts().isPaid(() -> terms, due)) {
      return true;
    }
    forgotten.requireDebitsAssigned(terms, tables);
    if (forgotten.payOuts().reservedBeside(terms) > 0) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          ForgottenPayOuts.UNDECIDED,
          "the bank may have returned this credit before a recovery: end the undecided returns in"
              + " bank reconcile first");
    }
    return false;
  }

  private PayOutTerms terms(PayOut payOut, Nostro.Use use) {
    String currency = payOut.currency();
    return tables.instructions().stream()
        .filter(
            payee -> payee.member().equals(payOut.member()) && payee.currency().equals(currency))
        .findFirst()
        .flatMap(
            payee ->
                tables
                    .payingFrom(currency, use)
                    .map(
                        nostro ->
                            new PaymentOrder(
                                payOut.amount(),
                                program.scale(ledger, currency),
                                payOut.reference(),
                                payee,
                                nostro)))
        .map(forgotten::terms)
        .orElseGet(
            () ->
                new PayOutTerms(
                    payOut.member(), currency, payOut.reference(), payOut.amount(), List.of()));
  }
}

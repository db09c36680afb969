package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.event.order.OrderRefunded;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.event.order.OrderStateEntered;
import io.tallystick.nostro.event.order.OrderTurnTaken;
import io.tallystick.nostro.event.order.OrderWithdrawn;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.order.Creditor;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transfers of orders. The steps of an order are numbered from 1, and each id takes effect
 * once: of two programs that change an order at the same time, one fails and decides again.
 */
final class OrderRows {
  private final MemberMoney money;

  OrderRows(MemberMoney money) {
    this.money = money;
  }

  Id digest(PaymentOrder order) {
    return OrderNote.digest(order);
  }

  /** The row that two people approve. */
  Posting order(PaymentOrder order) {
    return new OrderApproved(order).posting(money.ids(), money.none());
  }

  /**
   * Shows an order while it waits for approval.
   *
   * @param day distinguishes requests that are repeated after the first has expired
   */
  Posting request(PaymentOrder order, long day) {
    return new OrderRequested(order).posting(money.ids(), money.none(), day);
  }

  /** The first step, to be linked with the money. */
  Posting first(PaymentOrder order, Optional<LocalDate> settlementDate) {
    NostroAccount account = new NostroAccount(money, order.nostro());
    account.open();
    Movement none = account.into(account.bank(), 0);
    return new OrderStateEntered(
            order.payOut(), digest(order), OrderState.ORDERED, "", settlementDate)
        .posting(money.ids(), none);
  }

  /**
   * Numbers the orders from one account, so that two cannot count on the same money.
   *
   * @param writer distinguishes two programs that place the same order
   */
  Posting turn(PaymentOrder order, int number, long writer) {
    return new OrderTurnTaken(order.payOut(), digest(order), writer, number)
        .posting(money.ids(), money.none(), order.nostro());
  }

  /** Takes the id of the first step, so that the money can never move. */
  Posting withdrawal(String payOut, String who) {
    return new OrderWithdrawn(payOut, who).posting(money.ids(), money.none());
  }

  /** The next step with the money that it moves; empty if nothing changes. */
  List<Posting> step(Placed placed, OrderProgress next, String why) {
    if (next.equals(placed.progress())) {
      return List.of();
    }
    int number = placed.number() + 1;

    List<Posting> rows = new ArrayList<>();
    rows.add(
        new OrderChanged(placed.payOut(), next, why).posting(money.ids(), money.none(), number));
    long refund = next.refunded() - placed.progress().refunded();
    // Two people may take a refund back, after which a real return can still come.
    String key = placed.payOut() + " step " + number;
    if (refund != 0) {
      PaymentOrder order = placed.order();
      rows.addAll(order.isToPayer() ? reopen(order, refund, key) : refund(order, refund, key));
    }
    return rows;
  }

  /** The money of a return that has failed becomes an open item again. */
  private List<Posting> reopen(PaymentOrder order, long amount, String key) {
    Instruction payee = order.payee();
    Creditor creditor = order.creditor();
    Counterparty payer =
        new Counterparty(
            payee.account(),
            payee.bic(),
            creditor.name(),
            payee.agent(),
            creditor.address(),
            creditor.isCustomer() && !payee.bic().isEmpty());
    String text =
        "the return " + order.reference() + (amount > 0 ? " came back" : " was paid after all");
    return new EntryRows(new NostroAccount(money, order.nostro()))
        .opening("back " + key, amount, payer, text);
  }

  /** A refund repays the member's debt first; taking one back makes a debt of all of it. */
  private List<Posting> refund(PaymentOrder order, long change, String key) {
    String member = order.payee().member();
    Nostro nostro = order.nostro();
    String outside = SharedAccounts.outside(member, order.payee().currency()).name();
    Movement movement =
        new NostroAccount(money, nostro).between(outside, money.account(member, nostro), change);
    Posting row =
        new OrderRefunded(order.reference(), change < 0).posting(money.ids(), movement, key);
    List<Posting> rows = new ArrayList<>();
    if (change > 0) {
      rows.add(row);
      rows.addAll(money.beside(true, change, nostro, "back " + key));
      rows.addAll(money.debts().repayment(member, nostro, change, "back " + key));
    } else {
      rows.addAll(money.debts().charge(member, nostro, -change, "paid " + key));
      rows.add(row);
      rows.addAll(money.beside(false, -change, nostro, "paid " + key));
    }
    rows.addAll(money.recordsOfRefund(order, change, key));
    return rows;
  }
}

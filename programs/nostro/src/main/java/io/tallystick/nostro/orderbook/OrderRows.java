package io.tallystick.nostro.orderbook;

import io.tallystick.client.UserData;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.order.Creditor;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.OrderNote;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.order.StepNote;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.ReferenceNote;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;

/**
 * The transfers of orders. The steps of an order are numbered from 1, and each id takes effect
 * once: of two programs that change an order at the same time, one fails and decides again.
 */
record OrderRows(MemberMoney money) {
  private static final String WITHDRAWAL = "withdrawal of";

  Id digest(PaymentOrder order) {
    return money.ids().digest(OrderNote.write(order));
  }

  /** The row that two people approve. */
  Posting order(PaymentOrder order) {
    Id digest = digest(order);
    return Posting.of(money.ids().order(order.payOut(), digest), Codes.BANK_ORDER, money.none())
        .with(new UserData(digest, OrderName.of(digest).number(), 0))
        .with(OrderNote.write(order));
  }

  /**
   * Shows an order while it waits for approval.
   *
   * @param day distinguishes requests that are repeated after the first has expired
   */
  Posting request(PaymentOrder order, long day) {
    Id digest = digest(order);
    Id id = money.ids().of("order-request/" + KeyedIds.hex(digest) + '/' + day);
    return Posting.of(id, Codes.BANK_ORDER_REQUEST, money.none())
        .with(new UserData(digest, 0, 0))
        .with(OrderNote.write(order));
  }

  /** The first step, to be linked with the money. */
  Posting first(PaymentOrder order) {
    NostroAccount account = new NostroAccount(money, order.nostro());
    account.open();
    Movement none = account.into(account.bank(), 0);
    return Posting.of(money.ids().state(order.payOut(), 1), Codes.BANK_STATE, none)
        .with(new UserData(digest(order), 0, OrderState.ORDERED.number()))
        .with(order.payOut() + ' ' + OrderState.ORDERED);
  }

  /**
   * Numbers the orders from one account, so that two cannot count on the same money.
   *
   * @param writer distinguishes two programs that place the same order
   */
  Posting turn(PaymentOrder order, int number, long writer) {
    Id id = money.ids().of("order-turn/" + order.nostro().name() + '/' + number);
    return Posting.of(id, Codes.BANK_ORDER_TURN, money.none())
        .with(new UserData(digest(order), writer, number))
        .with(order.payOut());
  }

  /** Takes the id of the first step, so that the money can never move. */
  Posting withdrawal(String payOut, String who) {
    return ReferenceNote.on(
        Posting.of(money.ids().state(payOut, 1), Codes.BANK_ORDER_WITHDRAWN, money.none()),
        WITHDRAWAL,
        payOut,
        who);
  }

  /** The pay-out of a {@link #withdrawal}. */
  static String withdrawn(Settled row) {
    return ReferenceNote.reference(row, WITHDRAWAL).orElseThrow();
  }

  /** The next step with the money that it moves; empty if nothing changes. */
  List<Posting> step(Placed placed, OrderProgress next, String why) {
    if (next.equals(placed.progress())) {
      return List.of();
    }
    int number = placed.number() + 1;
    Id digest = money.ids().digest(new StepNote(placed.payOut(), next, "").write());
    List<Posting> rows = new ArrayList<>();
    rows.add(
        Posting.of(money.ids().state(placed.payOut(), number), Codes.BANK_ORDER_STEP, money.none())
            .with(new UserData(digest, 0, number))
            .with(new StepNote(placed.payOut(), next, why).write()));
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
    Posting row = Posting.of(money.ids().back(key), Codes.BANK_BACK, movement);
    List<Posting> rows = new ArrayList<>();
    if (change > 0) {
      rows.add(row.with("pay-out " + order.reference() + " came back"));
      rows.addAll(money.beside(true, change, nostro, "back " + key));
      rows.addAll(new Debts(money).repayment(member, nostro, change, "back " + key));
    } else {
      rows.addAll(new Debts(money).charge(member, nostro, -change, "paid " + key));
      rows.add(row.with("pay-out " + order.reference() + " was paid after all"));
      rows.addAll(money.beside(false, -change, nostro, "paid " + key));
    }
    return rows;
  }
}

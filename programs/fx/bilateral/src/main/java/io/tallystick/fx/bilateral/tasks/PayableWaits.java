package io.tallystick.fx.bilateral.tasks;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenOrders;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayOutTerms;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds why open payables are not ordered. It reads the orders and the cash once. */
public final class PayableWaits {
  private final BilateralDesk desk;
  private final PaymentRules rules;
  private final boolean isHeldByRecovery;
  private final ForgottenOrders forgotten;
  private final Map<PayOut, OrderRequests.Unpaid> requests = new HashMap<>();
  private final Set<String> undecided = new HashSet<>();
  private final Map<String, Amount> cash = new TreeMap<>();

  public PayableWaits(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.rules = desk.paymentRules();
    this.isHeldByRecovery = desk.ledger().holdsPayOuts();
    new OrderRequests(money)
        .standingOfAnyAge()
        .forEach(one -> requests.put(PayOut.of(one.order()), one));
    this.forgotten = OrderBook.of(money).forgotten();
    if (forgotten.payOuts().read().isPresent()) {
      forgotten
          .payOuts()
          .undecided()
          .forEach(one -> undecided.add(one.terms().member() + '/' + one.terms().currency()));
    }
    Timetable timetable = desk.timetable();
    for (String currency : timetable.tables().instalments().keySet()) {
      timetable
          .nostro(currency)
          .ifPresent(
              nostro ->
                  cash.put(
                      currency,
                      new Amount(
                          currency,
                          new NostroFunds(money).cash(nostro, timetable.banks()),
                          desk.scales().of(currency))));
    }
  }

  /** At the nostro account from which each currency is paid, after the orders under way. */
  public Map<String, Amount> cash() {
    return Collections.unmodifiableMap(cash);
  }

  /** All that keeps an open payable from the bank, most basic first. Empty if it is about to go. */
  public List<Wait> of(OrderSteps.Payable payable) {
    Optional<Wait> first = rules.beforeRequest(payable.fixing(), payable.leg());
    if (first.isPresent()) {
      return List.of(first.get());
    }
    PayOut payOut = payable.payOut();
    return Stream.of(
            recovery(payOut),
            instruction(payOut),
            funds(payable),
            approval(payOut),
            rules.atBooking(payable.fixing()))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Wait> recovery(PayOut payOut) {
    if (isHeldByRecovery) {
      return waits(
          Wait.Reason.PAY_OUTS_HELD, "a recovery has stopped all payments until pay-out resume");
    }
    return undecided.contains(payOut.member() + '/' + payOut.currency())
        ? waits(
            Wait.Reason.PAY_OUT_UNDECIDED,
            "the bank may have paid "
                + payOut.member()
                + " before a recovery: see fx bank reconcile")
        : unassignedDebit(payOut);
  }

  private Optional<Wait> unassignedDebit(PayOut payOut) {
    try {
      forgotten.requireDebitsAssigned(
          new PayOutTerms(
              payOut.member(), payOut.currency(), payOut.reference(), payOut.amount(), List.of()),
          desk.timetable().banks());
      return Optional.empty();
    } catch (TallystickException e) {
      if (!e.is(ProgramError.PAY_OUT_UNDECIDED)) {
        throw e;
      }
      return waits(Wait.Reason.PAY_OUT_UNDECIDED, e.getMessage());
    }
  }

  private Optional<Wait> instruction(PayOut payOut) {
    return desk.timetable().banks().findInstruction(payOut.member(), payOut.currency()).isPresent()
        ? Optional.empty()
        : waits(
            Wait.Reason.SETTLEMENT_INSTRUCTION_MISSING,
            "the table settlement-instructions has no row for %s in %s"
                .formatted(payOut.member(), payOut.currency()));
  }

  private Optional<Wait> funds(OrderSteps.Payable payable) {
    Amount open = payable.leg().open();
    Optional<Nostro> nostro = desk.timetable().nostro(open.currency());
    if (nostro.isEmpty()) {
      return waits(
          Wait.Reason.NOSTRO_SHORT, "the table nostros has no account in " + open.currency());
    }
    long lacking = open.size() - nostro.get().creditLine() - cash.get(open.currency()).minor();
    return lacking <= 0
        ? Optional.empty()
        : waits(
            Wait.Reason.NOSTRO_SHORT,
            "the nostro account %s lacks %s: fund it, or import its latest statement"
                .formatted(nostro.get().name(), open.with(lacking).text()));
  }

  private Optional<Wait> approval(PayOut payOut) {
    OrderRequests.Unpaid request = requests.get(payOut);
    if (request == null) {
      return Optional.empty();
    }
    return switch (request.stage()) {
      case AWAITING_APPROVAL ->
          waits(
              Wait.Reason.AWAITING_APPROVAL,
              "the order " + payOut.reference() + " waits for a second person");
      case NOT_APPROVED ->
          waits(
              Wait.Reason.REQUEST_DECLINED,
              "the order " + payOut.reference() + " was declined, or its request has expired");
      case WITHDRAWN ->
          waits(Wait.Reason.ORDER_ENDED, "the order " + payOut.reference() + " was withdrawn");
      case APPROVED -> Optional.empty();
    };
  }

  private static Optional<Wait> waits(Wait.Reason reason, String text) {
    return Optional.of(new Wait(reason, text));
  }
}

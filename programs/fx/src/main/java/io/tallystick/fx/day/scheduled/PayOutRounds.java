package io.tallystick.fx.day.scheduled;

import io.tallystick.fx.day.scheduled.DayRecords.Round;
import io.tallystick.fx.defaults.Payable;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.position.AmountBound;
import io.tallystick.fx.report.LongBalance;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.PayOutTerms;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Fixes the amounts of the pay-outs after a close. What a round withholds, for lack of cash or
 * because a bank is overdue, is paid by its follow-ups. Together they never pay more than the round
 * owed, so money that arrives for later value dates stays. Not thread-safe.
 */
record PayOutRounds(DayContext day, DayRecords records) {
  /** How many rounds of earlier value dates a server searches for unwritten orders. */
  private static final int RECENT_ROUNDS = 5;

  /** The pay-outs that are fixed for a round and its follow-ups. */
  List<Payment> payments(Round round) {
    List<Payment> payments = new ArrayList<>();
    for (Round one : fixed(round)) {
      for (LongBalance due : records.fixed(one).orElseThrow()) {
        String reference = one.reference(due.bank());
        payments.add(
            new Payment(
                due.bank(),
                due.currency(),
                due.amount(),
                reference,
                /* byHand= */ true,
                day.who()));
      }
    }
    return payments;
  }

  /**
   * The pay-outs of earlier value dates whose server ended between the booking and the file. Orders
   * through a nostro account are left out, since an unwritten one is a task of the operators.
   */
  List<Payment> unwrittenBefore(LocalDate valueDate) {
    NavigableSet<LocalDate> dates = new TreeSet<>(day.desk().closedDays());
    dates.addAll(day.desk().defaults().book().held());
    return dates.headSet(valueDate, false).descendingSet().stream()
        .flatMap(date -> Stream.of(new Round(date, true), new Round(date, false)))
        .filter(round -> records.fixed(round).isPresent())
        .limit(RECENT_ROUNDS)
        .flatMap(round -> payments(round).stream())
        .filter(one -> !records.isEnded(one) && day.desk().isPaidOut(one) && order(one).isEmpty())
        .toList();
  }

  private List<Round> fixed(Round round) {
    return Stream.iterate(round, one -> records.fixed(one).isPresent(), Round::next).toList();
  }

  void fix(Round round) {
    ToLongFunction<Payable> promised = promised(round);
    day.desk().defaults().payOuts().allot();
    List<Payable> payable = day.desk().defaults().payOuts().payable();
    List<LongBalance> balances = new ArrayList<>();
    List<LongBalance> owed = new ArrayList<>();
    for (Payable one : payable) {
      long gone = promised.applyAsLong(one);
      add(balances, one, one.amount() - gone);
      if (one.amount() < one.balance() - one.keptBack()) {
        add(owed, one, one.balance() - one.keptBack() - gone);
      }
    }
    if (!owed.isEmpty()) {
      records.owe(round, owed);
    }
    records.fix(round, balances);
    report(round.valueDate(), payable);
  }

  /** Fixes a follow-up, if any of what the round has withheld can be paid now. */
  void followUp(Round round) {
    // Numbered first: a follow-up that another server fixes meanwhile then takes this one's place.
    Round next = new Round(round.valueDate(), round.isSecond(), fixed(round).size() + 1);
    List<Payment> earlier = payments(round);
    List<LongBalance> withheld =
        records.owed(round).stream().flatMap(owed -> rest(owed, earlier).stream()).toList();
    if (withheld.isEmpty()) {
      return;
    }
    ToLongFunction<Payable> promised = promised(next);
    List<String> currencies = withheld.stream().map(LongBalance::currency).distinct().toList();
    List<LongBalance> balances = new ArrayList<>();
    for (Payable one : day.desk().defaults().payOuts().payable(currencies)) {
      for (LongBalance rest : withheld) {
        if (rest.bank().equals(one.bank()) && rest.currency().equals(one.currency())) {
          // What a bank has paid in since is meant for a cover or for later trades.
          long free = one.amount() - one.own() - promised.applyAsLong(one);
          add(balances, one, Math.min(rest.amount(), free));
        }
      }
    }
    if (!balances.isEmpty()) {
      day.desk().defaults().payOuts().allot();
      records.fix(next, balances);
    }
  }

  /** Empty while an earlier pay-out waits, and after one has failed: the next would fail too. */
  private Optional<LongBalance> rest(LongBalance owed, List<Payment> earlier) {
    List<Payment> own =
        earlier.stream()
            .filter(one -> one.bank().equals(owed.bank()) && one.currency().equals(owed.currency()))
            .toList();
    long rest = owed.amount() - own.stream().mapToLong(Payment::amount).sum();
    return rest > 0 && own.stream().allMatch(this::isMade)
        ? Optional.of(new LongBalance(owed.bank(), owed.currency(), rest))
        : Optional.empty();
  }

  private boolean isMade(Payment payment) {
    return day.desk().isPaidOut(payment)
        && order(payment).filter(order -> order.state().isMoneyBack()).isEmpty();
  }

  private Optional<Placed> order(Payment payment) {
    return OrderBook.of(day.program().money(day.ledger()))
        .find(PaymentOrder.payOut(payment.bank(), payment.currency(), payment.reference()));
  }

  private static void add(List<LongBalance> balances, Payable of, long amount) {
    if (amount > 0) {
      balances.add(
          new LongBalance(of.bank(), of.currency(), Math.min(amount, AmountBound.AMOUNT_MAX)));
    }
  }

  /**
   * Minor units of a balance that other orders wait for, or that the bank may have paid before a
   * recovery. Call it before the balances are read, so that an order paid in between still counts.
   */
  private ToLongFunction<Payable> promised(Round round) {
    MemberMoney money = day.program().money(day.ledger());
    List<PaymentOrder> ordered =
        new OrderRequests(money)
            .unpaid().stream()
                .filter(one -> one.isDue() || one.stage() == OrderRequests.Stage.AWAITING_APPROVAL)
                .map(OrderRequests.Unpaid::order)
                .filter(order -> !order.isToPayer())
                .toList();
    ForgottenPayOuts forgotten = OrderBook.of(money).forgotten().payOuts();
    forgotten.update();
    return one ->
        ordered.stream()
                .filter(order -> order.payee().member().equals(one.bank()))
                .filter(order -> order.payee().currency().equals(one.currency()))
                .mapToLong(PaymentOrder::amount)
                .sum()
            + forgotten.reservedBeside(
                new PayOutTerms(
                    one.bank(),
                    one.currency(),
                    round.reference(one.bank()),
                    one.amount(),
                    List.of()));
  }

  private void report(LocalDate valueDate, List<Payable> payable) {
    Map<String, Long> unfunded = new TreeMap<>();
    for (Payable one : payable) {
      if (one.keptBack() > 0) {
        day.events().keptBack(valueDate, one);
      }
      if (one.unfunded() > 0) {
        unfunded.merge(one.currency(), one.unfunded(), Long::sum);
      }
    }
    unfunded.forEach(
        (currency, amount) ->
            day.events()
                .alarm(
                    "currency_short",
                    "pay-outs of value date %s are shared in proportion: %s stays on the banks' balances"
                        .formatted(valueDate, day.balances().text(currency, amount))));
  }
}

package io.tallystick.fx.club.scheduled;

import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.event.day.LongBalance;
import io.tallystick.fx.club.event.day.Round;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.currency.AmountBound;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fixes the amounts of the pay-outs after a close. What a round withholds, for lack of cash or
 * because a bank is overdue, is paid by its follow-ups. Together they never pay more than the round
 * owed, so money that arrives for later value dates stays. Not thread-safe.
 */
final class PayOutRounds {
  /** Releases up to 0.6 ended nothing at a close, and searched so many rounds for missing files. */
  private static final int RECENT_ROUNDS = 6;

  private final DayContext day;
  private final DayRecords records;

  PayOutRounds(DayContext day, DayRecords records) {
    this.day = day;
    this.records = records;
  }

  /**
   * The pay-outs of earlier closes that have not ended: the recent ones, and all with a request.
   */
  List<PayOut> unendedBefore(Round round) {
    NavigableSet<LocalDate> dates = new TreeSet<>(day.desk().closedDays());
    dates.addAll(day.desk().defaults().book().held());
    Stream<PayOut> recent =
        dates.descendingSet().stream()
            .flatMap(date -> Stream.of(new Round(date, true), new Round(date, false)))
            .filter(one -> one.isBefore(round) && records.isFixed(one))
            .limit(RECENT_ROUNDS)
            .flatMap(one -> records.payOuts(one).stream());
    Stream<PayOut> requested =
        new OrderRequests(money())
            .unpaid().stream()
                .filter(one -> one.stage() != OrderRequests.Stage.WITHDRAWN)
                .map(one -> PayOut.of(one.order()))
                .filter(one -> isFixedBefore(one, round));
    return Stream.concat(recent, requested)
        .distinct()
        .filter(one -> !records.isEnded(one))
        .toList();
  }

  private boolean isFixedBefore(PayOut payOut, Round round) {
    return Round.of(payOut)
        .filter(its -> its.isBefore(round) && records.payOuts(its).contains(payOut))
        .isPresent();
  }

  /** Those of earlier closes' pay-outs whose amounts a later close does not request again. */
  List<PayOut> bookedOrInDoubt(List<PayOut> earlier) {
    forgotten().update();
    return earlier.stream().filter(one -> wasInDoubt(one) || isBooked(one)).toList();
  }

  private boolean wasInDoubt(PayOut one) {
    return forgotten()
        .wasInDoubt(
            new PayOutTerms(
                one.member(), one.currency(), one.reference(), one.amount(), List.of()));
  }

  /** The keys of the pay-outs that wait for a person after a recovery. */
  private Set<String> undecided() {
    forgotten().update();
    return forgotten().undecided().stream()
        .map(one -> one.terms().key())
        .collect(Collectors.toSet());
  }

  private ForgottenPayOuts forgotten() {
    return OrderBook.of(money()).forgotten().payOuts();
  }

  private MemberMoney money() {
    return day.program().money(day.ledger());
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
    Round next =
        new Round(round.valueDate(), round.isSecond(), records.withFollowUps(round).size() + 1);
    List<PayOut> earlier = records.payOuts(round);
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
  private Optional<LongBalance> rest(LongBalance owed, List<PayOut> earlier) {
    List<PayOut> own =
        earlier.stream()
            .filter(
                one -> one.member().equals(owed.bank()) && one.currency().equals(owed.currency()))
            .toList();
    long rest = owed.amount() - own.stream().mapToLong(PayOut::amount).sum();
    return rest > 0 && own.stream().allMatch(this::isMade)
        ? Optional.of(new LongBalance(owed.bank(), owed.currency(), rest))
        : Optional.empty();
  }

  private boolean isMade(PayOut payOut) {
    return isBooked(payOut)
        && OrderBook.of(money())
            .find(payOut.key())
            .filter(order -> order.state().isMoneyBack())
            .isEmpty();
  }

  private boolean isBooked(PayOut payOut) {
    return day.desk().isPaidOut(Payment.of(payOut, day.who()));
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
    Set<String> undecided = undecided();
    List<PaymentOrder> ordered =
        new OrderRequests(money())
            .standing().stream()
                .filter(OrderRequests.Unpaid::isLive)
                .map(OrderRequests.Unpaid::order)
                .filter(order -> !order.isToPayer() && !undecided.contains(order.payOut()))
                .toList();
    ForgottenPayOuts forgotten = forgotten();
    return one ->
        ordered.stream()
                .filter(order -> order.payee().member().equals(one.bank()))
                .filter(order -> order.payee().currency().equals(one.currency()))
                .mapToLong(PaymentOrder::amount)
                // A larger order cannot be booked, and must not hold the balance back.
                .filter(amount -> amount <= one.balance() - one.keptBack())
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
                    DeskError.CURRENCY_SHORT.code(),
                    "pay-outs of value date %s are shared in proportion: %s stays on the banks' balances"
                        .formatted(valueDate, day.balances().text(currency, amount))));
  }
}

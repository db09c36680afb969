package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.fx.trades.currency.Scales;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether an open payable may be ordered. It is valid until the book changes. */
public final class PaymentRules {
  private final FixingRules fixings;
  private final Instant now;
  private final Scales scales;
  private final BankDoubts doubts;
  private final ChangedNets nets;
  private final Lazy<List<Draft>> drafts;
  private final Map<String, Exposures> exposures = new HashMap<>();
  private final Map<String, Rebookings> rebookings = new HashMap<>();
  private final Map<String, Map<Receipt, Long>> disputed = new HashMap<>();

  public PaymentRules(FixingRules fixings, Scales scales, BankDoubts doubts, Instant now) {
    this.doubts = doubts;
    this.scales = scales;
    this.drafts = new Lazy<>(() -> fixings.drafts().stream().filter(Draft::isSettledHere).toList());
    this.fixings = fixings;
    this.nets = new ChangedNets(fixings, scales);
    this.now = now;
  }

  /** The moment for which it decides. */
  public Instant now() {
    return now;
  }

  /** The amounts that the desk will settle, and has yet to fix. */
  public List<Draft> drafts() {
    return drafts.get();
  }

  /** Why the counterparty is paid nothing. */
  public Optional<Wait> stop(String counterparty) {
    return fixings
        .book()
        .of(counterparty)
        .stop()
        .flatMap(
            stop ->
                Wait.of(
                    Wait.Reason.PAYMENTS_STOPPED,
                    "all payments to %s are stopped by %s",
                    counterparty,
                    stop.who()));
  }

  /** Present until the time at which the currency's orders leave. */
  public Optional<Wait> untilLeaving(Fixing fixing, String currency) {
    Instant time = fixings.timetable().bookingTime(currency, fixing.valueDate(), now);
    return time.isAfter(now)
        ? Wait.of(Wait.Reason.ORDER_SCHEDULED, "the order leaves at %s", time)
        : Optional.empty();
  }

  /** Why its order cannot be requested. The risk is checked later, when the order is booked. */
  public Optional<Wait> beforeRequest(Fixing fixing, Leg payable) {
    return stop(fixing.name().counterparty()).or(() -> ofPayable(fixing, payable));
  }

  private Optional<Wait> ofPayable(Fixing fixing, Leg payable) {
    String counterparty = fixing.name().counterparty();
    if (!fixing.isAgreed()) {
      return Wait.of(
          Wait.Reason.FIXING_UNAGREED, "%s has not agreed %s", counterparty, fixing.name());
    }
    Optional<String> hold = fixings.hold(fixing);
    if (hold.isPresent()) {
      return Optional.of(new Wait(Wait.Reason.FIXING_HELD, hold.get()));
    }
    Optional<Fixing> opposite = offsetting(fixing, payable);
    if (opposite.isPresent()) {
      return Wait.of(
          Wait.Reason.FIXING_OFFSET,
          "the trade was amended or cancelled, and %s has never paid the opposite %s of %s",
          counterparty,
          opposite.get().leg(payable.currency()).orElseThrow().unreceived().text(),
          opposite.get().name());
    }
    return suspectDebit(fixing, payable)
        .map(debit -> new Wait(Wait.Reason.DEBIT_UNAPPLIED, debit.text()))
        .or(() -> rebooked(fixing, payable))
        .or(() -> endedOrder(fixing, payable));
  }

  private Optional<Wait> rebooked(Fixing fixing, Leg payable) {
    return unreturned(fixing, payable).stream()
        .findFirst()
        .flatMap(
            one ->
                Wait.of(
                    Wait.Reason.POSSIBLY_REBOOKED,
                    "it may rebook a trade of %s, which has changed since we paid, and whose %s has not come back",
                    one.paid().name(),
                    one.amount().text()));
  }

  /** The payments on changed trades that hold a payable. */
  public List<Rebookings.Unreturned> unreturned(Fixing fixing, Leg payable) {
    return rebookings
        .computeIfAbsent(
            fixing.name().counterparty(),
            any ->
                new Rebookings(book(fixing), one -> fixings.pendingChange(one).isPresent(), nets))
        .holding(fixing, payable);
  }

  public Optional<SuspectDebit> suspectDebit(Fixing fixing, Leg payable) {
    String counterparty = fixing.name().counterparty();
    Optional<Receipt> debit =
        book(fixing)
            .openReceipts()
            .filter(one -> one.fits(payable) && !book(fixing).isCharges(one))
            .findFirst();
    if (debit.isPresent()) {
      return debit.map(
          one ->
              new SuspectDebit(
                  SuspectDebit.Kind.UNAPPLIED,
                  one.name(),
                  "the debit %s of %s may have paid %s already: end that open item first"
                      .formatted(one.name(), one.rest().text(), counterparty)));
    }
    Optional<String> order =
        doubts.paidAfterAll(counterparty).entrySet().stream()
            .filter(
                one ->
                    one.getValue().currency().equals(payable.currency())
                        && Rebookings.isSimilar(one.getValue().size(), payable.open().size()))
            .map(Map.Entry::getKey)
            .findFirst();
    if (order.isPresent()) {
      return order.map(
          name ->
              new SuspectDebit(
                  SuspectDebit.Kind.CANCELLED_ORDER,
                  name,
                  "the bank has debited the cancelled order %s of about this amount. If no return will come, run fx bank order confirm"
                      .formatted(name)));
    }
    return doubts
        .equalDebit(payable.open(), fixing.valueDate())
        .map(
            name ->
                new SuspectDebit(
                    SuspectDebit.Kind.EQUAL_AMOUNT,
                    name,
                    "the debit %s has the same amount, so treasury may have paid it: run fx receipt apply or fx receipt dismiss"
                        .formatted(name)));
  }

  private static Optional<Wait> endedOrder(Fixing fixing, Leg payable) {
    return payable.orders().isSpent()
        ? Wait.of(
            Wait.Reason.ORDER_ENDED,
            "money has come back, or the order %s was withdrawn. Check that it is owed and its settlement instructions, and order it again",
            new OrderReference(fixing.name(), payable.orders().attempt()))
        : Optional.empty();
  }

  /**
   * Another fixing of the same gross trade, whose receivable in the payable's currency has neither
   * arrived nor offset it, as after a write-off. We repay only what we have received.
   */
  public Optional<Fixing> offsetting(Fixing fixing, Leg payable) {
    if (!fixing.isGross() || fixing.has(Fixing.Mark.AGREED_BY_OPERATORS)) {
      return Optional.empty();
    }
    return book(fixing).series(fixing.name()).stream()
        .filter(
            other ->
                other
                    .leg(payable.currency())
                    .filter(leg -> leg.unreceived().minor() > 0 && !leg.isClaim())
                    .isPresent())
        .findFirst();
  }

  /** Why an approved order cannot be booked. */
  public Optional<Wait> atBooking(Fixing fixing) {
    return exposures(fixing.name().counterparty()).stop(fixing.name().series(), fixing.releases());
  }

  /** Names money that the bank has reported, and that may be what an order waits for. */
  public Optional<String> uncountedCredit(Fixing fixing) {
    Stream<String> held =
        fixing.legs().stream()
            .filter(leg -> !leg.isPayable())
            .flatMap(leg -> doubts.heldNotice(leg.open()).stream())
            .map(
                item ->
                    "A notice of that receipt's amount is held as a possible duplicate: if the bank confirms a further payment, run fx bank item accept "
                        + item);
    Stream<String> inDispute =
        disputed(fixing.name().counterparty()).entrySet().stream()
            .map(
                one ->
                    "%s of the credit %s does not count while the bank disputes it"
                        .formatted(
                            one.getKey().amount().sized(one.getValue()).text(),
                            one.getKey().name()));
    return Stream.concat(inDispute, held).findFirst();
  }

  private Map<Receipt, Long> disputed(String counterparty) {
    return disputed.computeIfAbsent(
        counterparty,
        any ->
            fixings.book().of(counterparty).receipts().stream()
                .filter(one -> doubts.disputed(one) > one.rest().size())
                .collect(
                    Collectors.toMap(one -> one, doubts::disputed, Long::sum, LinkedHashMap::new)));
  }

  /** The risk of the orders that are booked. */
  public SettlementRisk risk(String counterparty) {
    return exposures(counterparty).after(Set.of());
  }

  private Exposures exposures(String counterparty) {
    return exposures.computeIfAbsent(counterparty, this::newExposures);
  }

  private Exposures newExposures(String counterparty) {
    return new Exposures(
        fixings.book().of(counterparty),
        new Lazy<>(() -> unfixed(counterparty)),
        disputed(counterparty),
        doubts.paidAfterAll(counterparty).values(),
        fixings.timetable(),
        now);
  }

  /** The amounts of a counterparty's drafts, by deal. */
  private Map<String, List<Amount>> unfixed(String counterparty) {
    return drafts().stream()
        .filter(one -> one.counterparty().equals(counterparty))
        .collect(
            Collectors.groupingBy(
                Draft::deal,
                Collectors.flatMapping(one -> one.amounts(scales).stream(), Collectors.toList())));
  }

  /**
   * Projects the fixed payables together with those of the drafts.
   *
   * @param funds by currency
   */
  public PaymentProjection project(List<Payment> fixed, Map<String, Funds> funds) {
    Timetable timetable = fixings.timetable();
    List<Payment> all = new ArrayList<>(fixed);
    for (Draft draft : drafts()) {
      draft.amounts(scales).stream()
          .filter(one -> one.minor() < 0)
          .forEach(
              amount ->
                  all.add(
                      Payment.of(
                          draft, amount, timetable, now, stop(draft.counterparty()).isPresent())));
    }
    return new PaymentProjection(all, funds, this::newExposures);
  }

  private CounterpartyBook book(Fixing fixing) {
    return fixings.book().of(fixing.name().counterparty());
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.fx.trades.currency.Scales;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether an open payable may be ordered. It is valid until the book changes. */
public final class PaymentRules {
  private final FixingRules fixings;
  private final Instant now;
  private final Scales scales;
  private final BankDoubts doubts;
  private final Lazy<List<Draft>> drafts;
  private final Map<String, Exposures> exposures = new HashMap<>();
  private final Map<String, Map<Receipt, Long>> disputed = new HashMap<>();

  public PaymentRules(FixingRules fixings, Scales scales, BankDoubts doubts, Instant now) {
    this.doubts = doubts;
    this.scales = scales;
    this.drafts = new Lazy<>(() -> fixings.drafts().stream().filter(Draft::isSettledHere).toList());
    this.fixings = fixings;
    this.now = now;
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
                waits(
                    Wait.Reason.PAYMENTS_STOPPED,
                    "all payments to %s are stopped by %s",
                    counterparty,
                    stop.who()));
  }

  /**
   * Present until the time at which the currency's orders leave. None leaves before the nostro
   * account's first day, since the reconciliation begins with that day's opening balance.
   */
  public Optional<Wait> untilLeaving(Fixing fixing, String currency) {
    Timetable timetable = fixings.timetable();
    Optional<Instant> ofCurrency =
        timetable
            .ownBank()
            .paymentTimes()
            .get(currency)
            .leaving()
            .map(time -> time.on(timetable.paymentDate(currency, fixing.valueDate(), now)));
    Optional<Instant> firstDay =
        timetable.nostro(currency).map(one -> Instant.ofEpochSecond(0, one.startNs(one.from())));
    return Stream.concat(ofCurrency.stream(), firstDay.stream())
        .max(Comparator.naturalOrder())
        .filter(now::isBefore)
        .flatMap(time -> waits(Wait.Reason.ORDER_SCHEDULED, "the order leaves at %s", time));
  }

  /** Why its order cannot be requested. The risk is checked later, when the order is booked. */
  public Optional<Wait> beforeRequest(Fixing fixing, Leg payable) {
    return stop(fixing.name().counterparty()).or(() -> ofPayable(fixing, payable));
  }

  private Optional<Wait> ofPayable(Fixing fixing, Leg payable) {
    String counterparty = fixing.name().counterparty();
    if (!fixing.isAgreed()) {
      return waits(
          Wait.Reason.FIXING_UNAGREED, "%s has not agreed %s", counterparty, fixing.name());
    }
    Optional<String> hold = fixings.hold(fixing);
    if (hold.isPresent()) {
      return Optional.of(new Wait(Wait.Reason.FIXING_HELD, hold.get()));
    }
    Optional<Fixing> opposite = offsetting(fixing, payable);
    if (opposite.isPresent()) {
      return waits(
          Wait.Reason.FIXING_OFFSET,
          "the trade was amended or cancelled, and %s has not paid the opposite %s of %s",
          counterparty,
          opposite.get().leg(payable.currency()).orElseThrow().unreceived().text(),
          opposite.get().name());
    }
    return debitFor(fixing, payable).or(() -> endedOrder(fixing, payable));
  }

  private Optional<Wait> debitFor(Fixing fixing, Leg payable) {
    Optional<Receipt> debit =
        book(fixing).openReceipts().filter(one -> one.fits(payable)).findFirst();
    if (debit.isPresent()) {
      return waits(
          Wait.Reason.DEBIT_UNAPPLIED,
          "the debit %s of %s may have paid %s already: end that open item first",
          debit.get().name(),
          debit.get().rest().text(),
          fixing.name().counterparty());
    }
    return doubts
        .equalDebit(payable.open(), fixing.valueDate())
        .flatMap(
            entry ->
                waits(
                    Wait.Reason.DEBIT_UNAPPLIED,
                    "the debit %s has the same amount, so treasury may have paid it: run fx receipt apply or fx receipt dismiss",
                    entry));
  }

  private static Optional<Wait> endedOrder(Fixing fixing, Leg payable) {
    return payable.orders().isSpent()
        ? waits(
            Wait.Reason.ORDER_ENDED,
            "the order %s has come back or was withdrawn: check the settlement instructions, and order it again",
            new OrderReference(fixing.name(), payable.orders().attempt()))
        : Optional.empty();
  }

  /**
   * Another fixing of the same gross trade, by which the counterparty has yet to pay us in the
   * payable's currency. A confirmed change agrees the new terms, but not that both amounts are
   * paid.
   */
  public Optional<Fixing> offsetting(Fixing fixing, Leg payable) {
    if (fixing.terms().basis() != FixingEvent.Basis.GROSS
        || fixing.has(Fixing.Mark.AGREED_BY_OPERATORS)) {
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
    return ofRisk(fixing)
        .map(
            wait ->
                uncountedCredit(fixing)
                    .map(remark -> new Wait(wait.reason(), wait.text() + ". " + remark))
                    .orElse(wait));
  }

  /** Names money that the bank has reported, and that may be what an order waits for. */
  private Optional<String> uncountedCredit(Fixing fixing) {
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

  private Optional<Wait> ofRisk(Fixing fixing) {
    SettlementRisk risk = risk(fixing.name().counterparty(), List.of(fixing));
    if (!risk.missingRates().isEmpty()) {
      return waits(
          Wait.Reason.RATE_MISSING,
          "the table rates has no rate of %s, so the exposure to %s is unknown",
          String.join(", ", risk.missingRates()),
          risk.counterparty());
    }
    if (exposures(risk.counterparty()).isReleased(fixing)) {
      return Optional.empty();
    }
    if (risk.isOverdue()) {
      return waits(
          Wait.Reason.COUNTERPARTY_OVERDUE,
          fixing.legs().stream().anyMatch(leg -> !leg.isPayable() && leg.writtenOff() > 0)
              ? "%s has failed to pay %s, including what is written off for this deal: the order waits for two people"
              : "%s is overdue with %s: the order waits for that receipt, or for two people",
          risk.counterparty(),
          risk.overdue().text());
    }
    return risk.isAboveLimit()
        ? waits(
            Wait.Reason.EXPOSURE_LIMIT,
            "%s would owe us %s, and its limit is %s: the order waits for the receipt, or for two people",
            risk.counterparty(),
            risk.exposure().text(),
            risk.limit().text())
        : Optional.empty();
  }

  /** The risk once the orders of some of a counterparty's fixings are booked. */
  public SettlementRisk risk(String counterparty, Collection<Fixing> ordering) {
    return exposures(counterparty).after(ordering);
  }

  private Exposures exposures(String counterparty) {
    return exposures.computeIfAbsent(
        counterparty,
        any ->
            new Exposures(
                fixings.book().of(counterparty),
                openNets(counterparty),
                disputed(counterparty),
                scales,
                fixings.timetable(),
                now));
  }

  /** They count only beside a net that is fixed, and finding them reads every trade. */
  private List<Draft> openNets(String counterparty) {
    return fixings.book().of(counterparty).fixings().stream().noneMatch(Fixing::isNet)
        ? List.of()
        : drafts().stream()
            .filter(
                one ->
                    one.counterparty().equals(counterparty) && one.basis() == FixingEvent.Basis.NET)
            .toList();
  }

  private CounterpartyBook book(Fixing fixing) {
    return fixings.book().of(fixing.name().counterparty());
  }

  private static Optional<Wait> waits(Wait.Reason reason, String format, Object... values) {
    return Optional.of(new Wait(reason, format.formatted(values)));
  }
}

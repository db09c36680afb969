package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.Payment.Status;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All open payables in the order of their booking, with the cumulative cash of each nostro account
 * and the cumulative exposure to each counterparty. Orders, tasks and releases follow from it.
 * Pure.
 *
 * <ol>
 *   <li>The orders that are ready come first. Each that has its cash and is within the limit
 *       leaves.
 *   <li>All others follow by their time. Each counts against those after it even if it stops, so
 *       the funding or release that lets one go stops no other.
 * </ol>
 *
 * <p>Expected receipts count for nothing. Every order leaves the cash that earlier value dates
 * need.
 */
public final class PaymentProjection {
  private static final Comparator<Payment> BOOKING_ORDER =
      Comparator.comparing((Payment one) -> one.times().bookedAt())
          .thenComparing(one -> one.status() != Status.READY)
          .thenComparing(one -> one.times().valueDate());

  private final Map<String, Funds> funds;
  private final Function<String, Exposures> newExposures;
  private final List<Outcome> outcomes = new ArrayList<>();
  private final Map<Map.Entry<FixingName, String>, Outcome> byName = new HashMap<>();
  private final Map<String, Exposures> exposures = new HashMap<>();

  /** By currency and value date: the minor units of all payments that reserve cash. */
  private final Map<String, SortedMap<LocalDate, Long>> due = new HashMap<>();

  /** The same for the payments that are projected by now. */
  private final Map<String, SortedMap<LocalDate, Long>> projected = new HashMap<>();

  /**
   * @param needed the funding that the account lacks up to this payment, in minor units
   * @param cash present if the cash stops it
   * @param risk present if the counterparty's risk stops it
   */
  public record Outcome(Payment payment, long needed, Optional<Wait> cash, Optional<Wait> risk) {
    public boolean leavesNow() {
      return payment.status() == Status.READY && cash.isEmpty() && risk.isEmpty();
    }

    /** False if it only waits for the value date of announced funding. */
    public boolean lacksFunding() {
      return cash.filter(wait -> wait.reason() == Wait.Reason.NOSTRO_SHORT).isPresent();
    }
  }

  /**
   * @param funds by currency
   * @param newExposures returns a counterparty's booked exposure, to which this adds
   */
  PaymentProjection(
      List<Payment> payments, Map<String, Funds> funds, Function<String, Exposures> newExposures) {
    this.funds = funds;
    this.newExposures = newExposures;
    payments.stream().filter(Payment::isCounted).forEach(one -> add(due, one));
    List<Payment> others = new ArrayList<>();
    for (Payment payment : payments.stream().sorted(BOOKING_ORDER).toList()) {
      Optional<Outcome> leaving =
          Optional.of(payment)
              .filter(one -> one.status() == Status.READY)
              .map(this::next)
              .filter(Outcome::leavesNow);
      leaving.ifPresentOrElse(this::count, () -> others.add(payment));
    }
    others.forEach(payment -> count(next(payment)));
  }

  private Outcome next(Payment payment) {
    LocalDate valueDate = payment.times().valueDate();
    // Later dates leave the cash of every earlier payment, unless it is parked.
    SortedMap<LocalDate, Long> competing =
        dates(projected, payment)
            .subMap(valueDate, payment.isCounted() ? valueDate.plusDays(1) : LocalDate.MAX);
    long before = sum(dates(due, payment).headMap(valueDate)) + sum(competing);
    Optional<Wait> risk =
        exposures
            .computeIfAbsent(payment.counterparty(), newExposures)
            .stop(payment.deal(), payment.releases());
    Funds account = funds.get(payment.currency());
    if (account == null) {
      return new Outcome(
          payment,
          0,
          Wait.of(
              Wait.Reason.NOSTRO_SHORT,
              "the table nostros has no account in %s",
              payment.currency()),
          risk);
    }
    long lacking = before + payment.amount().size() - account.available();
    long needed = Math.max(0, lacking - account.announcedBy(payment.times().date()));
    Optional<Wait> cash = Optional.empty();
    if (needed > borrowable(payment)) {
      cash =
          Wait.of(
              Wait.Reason.NOSTRO_SHORT,
              "the nostro account %s lacks %s",
              account.nostro(),
              payment.amount().with(needed).text());
    } else if (lacking > borrowable(payment)) {
      cash =
          Wait.of(Wait.Reason.ORDER_SCHEDULED, "the order leaves on the value date of its funding");
    }
    return new Outcome(payment, needed, cash, risk);
  }

  private void count(Outcome outcome) {
    Payment payment = outcome.payment;
    outcomes.add(outcome);
    payment
        .fixing()
        .ifPresent(one -> byName.put(Map.entry(one.name(), payment.currency()), outcome));
    if (payment.isCounted()) {
      add(projected, payment);
      exposures
          .get(payment.counterparty())
          .add(payment.deal(), outcome.risk.isPresent() || !payment.releases().isEmpty());
    }
  }

  private long borrowable(Payment payment) {
    return Math.min(payment.shortfall(), lendable(payment.currency(), payment.times().date()));
  }

  /** Only a payment of the first date may use the cash of orders that have left for later ones. */
  private long lendable(String currency, LocalDate date) {
    Funds account = funds.get(currency);
    return date.equals(account.firstDate()) ? account.totalAhead() : 0;
  }

  private static void add(Map<String, SortedMap<LocalDate, Long>> sums, Payment payment) {
    dates(sums, payment)
        .merge(payment.times().valueDate(), payment.amount().size(), Math::addExact);
  }

  private static SortedMap<LocalDate, Long> dates(
      Map<String, SortedMap<LocalDate, Long>> sums, Payment payment) {
    return sums.computeIfAbsent(payment.currency(), any -> new TreeMap<>());
  }

  private static long sum(SortedMap<LocalDate, Long> byDate) {
    return byDate.values().stream().reduce(0L, Math::addExact);
  }

  /** In the order of their booking. */
  public List<Outcome> outcomes() {
    return Collections.unmodifiableList(outcomes);
  }

  /** By currency. */
  public Map<String, Funds> funds() {
    return funds;
  }

  /** That of an open payable. */
  public Outcome of(Fixing fixing, Leg payable) {
    return byName.get(Map.entry(fixing.name(), payable.currency()));
  }

  /**
   * The minor units that an order has to leave in the account; negative if it may use the cash of
   * later orders. Other orders of its value date do not change this.
   */
  public long reservedAt(Payment payment) {
    return sum(dates(due, payment).headMap(payment.times().valueDate())) - borrowable(payment);
  }

  /** The minor units that a run of these payments would take from later orders. */
  public long shortfall(List<Payment> run) {
    Payment first = run.get(0);
    long needed =
        sum(dates(due, first).headMap(first.times().valueDate().plusDays(1)))
            + run.stream()
                .filter(one -> !one.isCounted())
                .mapToLong(one -> one.amount().size())
                .sum()
            - funds.get(first.currency()).available();
    return Math.max(0, Math.min(needed, lendable(first.currency(), first.times().date())));
  }

  /**
   * The risk that a release of one counterparty's fixings accepts. It includes the other orders
   * that can leave without a release, so their booking does not void it.
   */
  public SettlementRisk riskWith(Collection<Fixing> released) {
    String counterparty = released.iterator().next().name().counterparty();
    Set<FixingName> names = released.stream().map(Fixing::name).collect(Collectors.toSet());
    Exposures running = newExposures.apply(counterparty);
    for (Outcome outcome : outcomes) {
      Payment one = outcome.payment;
      if (one.counterparty().equals(counterparty)
          && one.isCounted()
          && one.times().isNear()
          && one.fixing().filter(fixing -> names.contains(fixing.name())).isEmpty()
          && running.stop(one.deal(), List.of()).isEmpty()) {
        running.add(one.deal(), /* isReleased= */ false);
      }
    }
    return running.after(names.stream().map(FixingName::series).collect(Collectors.toSet()));
  }
}

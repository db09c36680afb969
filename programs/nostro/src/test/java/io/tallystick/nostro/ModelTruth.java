package io.tallystick.nostro;

import io.tallystick.nostro.ModelTruth.Fact;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankPost.Letter;
import io.tallystick.nostro.simulator.BankReport;
import io.tallystick.nostro.simulator.Habit;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulated bank's payments, their owners, and how far its files have reported them. */
final class ModelTruth {
  static final String NETWORK = "NETWORK";

  /** Payments by their numbers; those of a batch stand for it. */
  private final Map<Integer, Fact> facts = new LinkedHashMap<>();

  private final List<Placed> orders = new ArrayList<>();
  private final Map<String, Long> granted = new HashMap<>();
  private final Set<Integer> noticed = new HashSet<>();
  private final Set<Integer> paged = new HashSet<>();
  private final Set<Integer> stated = new HashSet<>();

  /** Pages that have arrived, by statement and format. */
  private final Map<String, Map<Integer, BankReport>> pages = new HashMap<>();

  /** Whether nothing shows to which of several statements a page belongs. */
  private final boolean mixesPages;

  private final boolean hasConstantNumber;

  private LocalDate lastStatementDay = LocalDate.MIN;

  /** By pay-out, the most that any message so far gives back. */
  private final Map<String, Long> refundable = new HashMap<>();

  /**
   * A payment.
   *
   * @param owner a member or the network
   * @param order that it pays or returns
   * @param isBooked false if the bank only sent a notice
   */
  record Fact(
      BankBooking payment,
      String owner,
      Optional<Placed> order,
      boolean isBooked,
      boolean isOfBatch) {
    /** The owner's part: what a debit takes beyond its order is the network's charge. */
    long owned() {
      return payment.signed() < 0 && order.isPresent()
          ? -order.get().order().amount()
          : payment.signed();
    }
  }

  ModelTruth(Set<Habit> habits) {
    this.hasConstantNumber = habits.contains(Habit.CONSTANT_NUMBER);
    this.mixesPages = hasConstantNumber && habits.contains(Habit.NO_INTERMEDIATE_BALANCES);
  }

  void add(Fact fact) {
    facts.put(fact.payment().number(), fact);
  }

  void add(Placed order) {
    orders.add(order);
  }

  Stream<Fact> facts() {
    return facts.values().stream();
  }

  List<Placed> orders() {
    return orders;
  }

  /** Records a file; one that the books dispute completes no statement. */
  void arrived(Letter letter, boolean isDisputed) {
    letter.reports().forEach(report -> arrived(report, letter.isIso(), isDisputed));
    for (BankAnswer answer : letter.answers()) {
      boolean isRefusal = answer.status().equals("RJCT") && answer.reason().equals("AC04");
      if (isRefusal || answer.isReturn()) {
        refundable.merge(
            answer.order().payOut(), answer.order().amount() - answer.charges(), Math::max);
      }
    }
  }

  private void arrived(BankReport report, boolean isIso, boolean isDisputed) {
    numbers(report).forEach((report.isStatement() ? paged : noticed)::add);

    if (report.isStatement() && report.day().isAfter(lastStatementDay)) {
      lastStatementDay = report.day();
    }
    if (report.isStatement() && !isDisputed) {
      Map<Integer, BankReport> known =
          pages.computeIfAbsent(report.number() + "/" + isIso, key -> new HashMap<>());
      known.put(report.page(), report);
      // A statement that lacks a page may have taken the equal page of another.
      boolean mayLackPage = mixesPages && isIso && report.pages() > 1;
      if (pages.values().stream().allMatch(ModelTruth::isWhole)) {
        pages.values().forEach(this::state);
      } else if (!mayLackPage && isWhole(known)) {
        state(known);
      }
    }
    numbers(report)
        .map(facts::get)
        .filter(fact -> fact.order().isPresent() && fact.payment().signed() > 0)
        .forEach(
            fact ->
                refundable.merge(fact.order().get().payOut(), fact.payment().amount(), Math::max));
  }

  private void state(Map<Integer, BankReport> statement) {
    statement.values().stream().flatMap(ModelTruth::numbers).forEach(stated::add);
  }

  private static boolean isWhole(Map<Integer, BankReport> statement) {
    return statement.values().stream().allMatch(page -> page.pages() == statement.size());
  }

  private static Stream<Integer> numbers(BankReport report) {
    return report.bookings().stream()
        .flatMap(one -> one.payments().stream())
        .map(BankBooking::number);
  }

  private Stream<Fact> reported() {
    return facts()
        .filter(
            one ->
                noticed.contains(one.payment().number()) || paged.contains(one.payment().number()));
  }

  /** The change of the bank's balance by all payments that a file has reported, each once. */
  long reportedSum() {
    return reported().mapToLong(one -> one.payment().signed()).sum();
  }

  /**
   * Amounts that need not be booked yet: the lines of a statement that lacks pages or is an open
   * item, and notices that may pass for a repeat of an equal payment. A complete statement that has
   * them leaves no such excuse.
   */
  List<Long> excusable() {
    return reported()
        .filter(one -> !stated.contains(one.payment().number()))
        .filter(one -> !noticed.contains(one.payment().number()) || hasTwin(one) || isRefuted(one))
        .map(one -> one.payment().signed())
        .toList();
  }

  /** The sum of a day's bookings that no statement has listed yet. */
  long unlisted(LocalDate day) {
    return facts()
        .filter(one -> one.isBooked() && one.payment().day().equals(day))
        .filter(one -> !paged.contains(one.payment().number()))
        .mapToLong(one -> one.payment().signed())
        .sum();
  }

  boolean hasTwin(Fact fact) {
    return facts().filter(other -> other.payment().signed() == fact.payment().signed()).count() > 1;
  }

  /** The statement of a later day has arrived, and no gap can hide the notice's line. */
  private boolean isRefuted(Fact notice) {
    return (!notice.isBooked() || isInUnseenGap(notice))
        && lastStatementDay.isAfter(notice.payment().day());
  }

  /** Its statement is missing, but skips no number and nets to zero. */
  private boolean isInUnseenGap(Fact fact) {
    return hasConstantNumber
        && !paged.contains(fact.payment().number())
        && unlisted(fact.payment().day()) == 0;
  }

  long refundable(Placed order) {
    return refundable.getOrDefault(order.payOut(), 0L);
  }

  /** The most that a member can have: its available pay-ins and one refund of each order. */
  long ceiling(String member, LocalDate today) {
    return reported()
            .filter(one -> !one.payment().valueDay().isAfter(today))
            .filter(one -> one.owner().equals(member) && one.order().isEmpty())
            .mapToLong(one -> Math.max(0, one.payment().signed()))
            .sum()
        + orders.stream()
            .filter(one -> one.order().payee().member().equals(member))
            .mapToLong(one -> refundable(one) - one.order().amount())
            .sum();
  }

  /** A member's share of the bank's balance. */
  long share(String member) {
    return facts()
            .filter(one -> one.isBooked() && one.owner().equals(member))
            .mapToLong(Fact::owned)
            .sum()
        + granted.getOrDefault(member, 0L);
  }

  /** The network bears charges that were deducted from a member's money. */
  void grant(String member, long amount) {
    granted.merge(member, amount, Long::sum);
  }
}

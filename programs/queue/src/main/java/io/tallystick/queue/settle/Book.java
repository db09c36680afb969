package io.tallystick.queue.settle;

import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.queue.settle.event.PaymentEntered;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Payments with their states, derived from their transfers. Immutable. */
final class Book {
  private static final Comparator<Entry> ORDER =
      Comparator.comparing(Entry::priority).thenComparingLong(Entry::enteredNs);

  private final List<Entry> entries;

  private Book(List<Entry> entries) {
    this.entries = entries;
  }

  /**
   * Builds a book from transfers. Steps of other payments are ignored.
   *
   * @param entered entries of payments, oldest first
   * @param steps transfers that move no money, in any order
   * @param paid transfers that move the money
   * @param ids the program's own id of a payment's entry, by which steps name it
   */
  static Book of(
      List<Settled> entered,
      List<Settled> steps,
      List<Settled> paid,
      Function<PaymentName, Id> ids) {
    Map<Id, List<Settled>> changes = new HashMap<>();
    for (Settled step : steps) {
      changes.computeIfAbsent(payment(step), id -> new ArrayList<>()).add(step);
    }
    Map<Id, Settled> payments = new HashMap<>();
    paid.forEach(one -> payments.put(payment(one), one));
    List<Entry> entries = new ArrayList<>(entered.size());
    for (Settled one : entered) {
      Payment payment = PaymentEntered.of(one).payment();
      Entry entry = Entry.of(payment, ids.apply(payment.name()), one.timestampNs());
      List<Settled> own = changes.getOrDefault(entry.id(), new ArrayList<>());
      own.sort(Comparator.comparingLong(Book::number));
      for (Settled step : own) {
        entry = entry.after(Step.of(step.data().data32()), (int) number(step), step.timestampNs());
      }
      Settled money = payments.get(entry.id());
      entries.add(
          money == null
              ? entry
              : entry.settled((int) number(money), money.timestampNs(), money.data().data32()));
    }
    return new Book(List.copyOf(entries));
  }

  private static Id payment(Settled step) {
    return step.data().data128();
  }

  private static long number(Settled step) {
    return step.data().data64();
  }

  /** All payments in order of entry. */
  List<Entry> all() {
    return entries;
  }

  /** Waiting and held payments of a currency, in settlement order. */
  List<Entry> open(String currency) {
    return entries.stream()
        .filter(entry -> !entry.state().isLast())
        .filter(entry -> entry.payment().currency().equals(currency))
        .sorted(ORDER)
        .toList();
  }

  /** Payments of a currency that may settle now, in settlement order. */
  List<Entry> due(String currency, Instant now) {
    return open(currency).stream().filter(entry -> entry.isDue(now)).toList();
  }

  /** Unsettled payments of a currency past their latest time. */
  List<Entry> over(String currency, Instant now) {
    return open(currency).stream().filter(entry -> entry.isOver(now)).toList();
  }

  /**
   * The entry time of the oldest open payment. If none is open, that of the newest payment; 0 if
   * the book is empty.
   */
  long firstOpenNs() {
    return entries.isEmpty()
        ? 0
        : entries.get(Math.min(endedFirst(), entries.size() - 1)).enteredNs();
  }

  /** Number of ended payments before the first open one. */
  int endedFirst() {
    int count = 0;
    while (count < entries.size() && entries.get(count).state().isLast()) {
      count++;
    }
    return count;
  }

  /** Currencies of waiting and held payments. */
  List<String> currencies() {
    return entries.stream()
        .filter(entry -> !entry.state().isLast())
        .map(entry -> entry.payment().currency())
        .distinct()
        .sorted()
        .toList();
  }
}

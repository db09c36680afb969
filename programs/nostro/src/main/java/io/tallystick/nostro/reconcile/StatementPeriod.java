package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.BookingDays;
import io.tallystick.nostro.match.DayBalance;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.ReversalRule;
import io.tallystick.nostro.match.StoredLine;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The booking days after one statement's closing day, up to the next. Amounts are minor units. */
final class StatementPeriod {
  private final LocalDate previous;
  private final LocalDate last;
  private final Optional<DayBalance> first;
  private final long closing;
  private final Map<BankPayment, LocalDate> bookingDays = new HashMap<>();

  private StatementPeriod(LocalDate previous, LocalDate last, BookingDays days, Nostro nostro) {
    this.previous = previous;
    this.last = last;
    this.first = days.balances().subMap(previous, false, last, true).values().stream().findFirst();
    this.closing =
        Optional.ofNullable(days.balances().floorEntry(last))
            .map(day -> day.getValue().closing())
            .orElse(nostro.openingBalance());
    for (BookingDay day : days.all()) {
      for (StoredLine line : day.booked()) {
        if (!line.statement().head().closed().equals(day.date())) {
          ReversalRule.holders(line.payment().orElseThrow())
              .forEach(one -> bookingDays.put(one, day.date()));
        }
      }
    }
  }

  /** Empty unless a statement closes on the day. */
  static Optional<StatementPeriod> until(LocalDate day, NostroBooks books, Nostro nostro) {
    NavigableSet<LocalDate> closed =
        books.statements().stream()
            .map(one -> one.head().closed())
            .collect(Collectors.toCollection(TreeSet::new));
    return closed.contains(day)
        ? Optional.of(
            new StatementPeriod(
                Objects.requireNonNullElse(closed.lower(day), LocalDate.MIN),
                day,
                books.days(),
                nostro))
        : Optional.empty();
  }

  long opening() {
    return first.map(DayBalance::opening).orElse(closing);
  }

  long closing() {
    return closing;
  }

  /** The booked gaps that the opening balance includes. */
  Stream<BankPayment> gapsBefore() {
    return first.stream()
        .map(DayBalance::after)
        .filter(one -> one.head().opening() == opening())
        .flatMap(one -> one.gapBookings().stream());
  }

  boolean isStatedByThen(BankPayment payment) {
    return day(payment).filter(day -> !day.isAfter(last)).isPresent();
  }

  boolean has(BankPayment payment) {
    return day(payment).filter(day -> day.isAfter(previous) && !day.isAfter(last)).isPresent();
  }

  private Optional<LocalDate> day(BankPayment payment) {
    return Optional.ofNullable(bookingDays.get(payment)).or(payment::statedOn);
  }
}

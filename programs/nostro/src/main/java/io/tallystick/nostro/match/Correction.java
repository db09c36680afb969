package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way in which an open item may yet change what is booked.
 *
 * @param item the item's key
 * @param toReverse payments that hold money, and so no batches
 * @param toBook single payments, and batches without details
 */
public record Correction(String item, List<BankPayment> toReverse, List<Report> toBook) {
  /**
   * The changes that accepting each held statement would make, the approved ones that are not
   * booked yet, and the credits that statements lack. A day has several if its formats disagree.
   */
  public static List<Correction> all(NostroBooks books) {
    List<Correction> all = new ArrayList<>();
    for (BookingDay day : books.days().all()) {
      books
          .days()
          .question(day.date())
          .ifPresent(question -> all.addAll(held(books, day, question)));
    }
    books.decided().toReverse().values().stream()
        .distinct()
        .forEach(day -> all.add(approved(books, day)));
    Predicate<BankPayment> isOverdue = books.overdue();
    books.awaitingStatement().stream()
        .filter(one -> one.amount() > 0 && one.place().holdsMoney() && isOverdue.test(one))
        .filter(one -> !mayBeStated(books, one))
        .forEach(one -> all.add(new Correction(one.key(), List.of(one), List.of())));
    return all;
  }

  private static List<Correction> held(
      NostroBooks books, BookingDay day, BookingDay.Question question) {
    return day.parts().stream()
        .filter(
            part ->
                day.isHeld(part)
                    || question.newcomer().map(one -> one.format() == part.format()).orElse(true))
        .collect(Collectors.toMap(DayPart::format, part -> part, (older, newer) -> newer))
        .values()
        .stream()
        .map(part -> DayDifference.of(day, day.accepting(part)))
        .map(
            difference ->
                new Correction(
                    books.dayKey(day.date()),
                    difference.toReverse().stream()
                        .flatMap(line -> line.payment().stream())
                        .flatMap(payment -> ReversalRule.holders(payment).stream())
                        .toList(),
                    reports(difference.toBook().stream())))
        .toList();
  }

  private static Correction approved(NostroBooks books, LocalDate day) {
    return new Correction(
        books.dayKey(day),
        books.decided().toReverse().entrySet().stream()
            .filter(one -> one.getValue().equals(day))
            .map(one -> one.getKey())
            .toList(),
        reports(
            books.days().due().stream()
                .filter(due -> due.day().date().equals(day))
                .flatMap(due -> due.lines().stream())));
  }

  /** Whether a missing or held statement, or an open line such as a total, may have a notice. */
  private static boolean mayBeStated(NostroBooks books, BankPayment notice) {
    return books.days().faults().ceilingKey(notice.day()) != null
        || books.payments().stream()
            .filter(one -> one.place().isOpen() && one.isStated())
            .anyMatch(one -> one.amount() >= notice.amount() && !one.day().isBefore(notice.day()));
  }

  private static List<Report> reports(Stream<StoredLine> lines) {
    return lines
        .flatMap(
            line -> line.details().isEmpty() ? Stream.of(line.report()) : line.details().stream())
        .toList();
  }
}

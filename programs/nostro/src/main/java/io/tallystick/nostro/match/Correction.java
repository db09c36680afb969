package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way in which a booking day may yet change, as its stored statements stand.
 *
 * @param toReverse payments that hold money, and so no batches
 * @param toBook single payments, and batches without details
 */
public record Correction(LocalDate day, List<BankPayment> toReverse, List<Report> toBook) {
  /**
   * What accepting each held statement would change, and what people have approved but is not
   * booked yet. A day has several if its formats disagree.
   */
  public static List<Correction> all(NostroBooks books) {
    List<Correction> all = new ArrayList<>();
    for (BookingDay day : books.days().all()) {
      books.days().question(day.date()).ifPresent(question -> all.addAll(held(day, question)));
    }
    books.decided().toReverse().values().stream()
        .distinct()
        .forEach(day -> all.add(approved(books, day)));
    return all;
  }

  private static List<Correction> held(BookingDay day, BookingDay.Question question) {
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
                    day.date(),
                    difference.toReverse().stream()
                        .flatMap(line -> line.payment().stream())
                        .flatMap(payment -> ReversalRule.holders(payment).stream())
                        .toList(),
                    reports(difference.toBook().stream())))
        .toList();
  }

  private static Correction approved(NostroBooks books, LocalDate day) {
    return new Correction(
        day,
        books.decided().toReverse().entrySet().stream()
            .filter(one -> one.getValue().equals(day))
            .map(one -> one.getKey())
            .toList(),
        reports(
            books.days().due().stream()
                .filter(due -> due.day().date().equals(day))
                .flatMap(due -> due.lines().stream())));
  }

  private static List<Report> reports(Stream<StoredLine> lines) {
    return lines
        .flatMap(
            line -> line.details().isEmpty() ? Stream.of(line.report()) : line.details().stream())
        .toList();
  }
}

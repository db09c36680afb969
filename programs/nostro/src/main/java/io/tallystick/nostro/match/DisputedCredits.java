package io.tallystick.nostro.match;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the booked credits that accepting a held statement would reverse. */
public final class DisputedCredits {
  private DisputedCredits() {}

  /** Includes those whose reversal is approved, but not yet booked. */
  public static List<BankPayment> of(NostroBooks books) {
    Stream<BankPayment> disputed =
        books.days().all().stream()
            .flatMap(
                day ->
                    books.days().question(day.date()).stream()
                        .flatMap(question -> lacking(day, question)));
    return Stream.concat(disputed, books.decided().toReverse().keySet().stream())
        .flatMap(one -> Stream.concat(Stream.of(one), one.parts().stream()))
        .filter(one -> one.amount() > 0)
        .distinct()
        .toList();
  }

  private static Stream<BankPayment> lacking(BookingDay day, BookingDay.Question question) {
    return day.parts().stream()
        .filter(
            part ->
                day.isHeld(part)
                    || question.newcomer().map(one -> one.format() == part.format()).orElse(true))
        .collect(Collectors.toMap(DayPart::format, part -> part, (older, newer) -> newer))
        .values()
        .stream()
        .flatMap(part -> DayDifference.of(day, day.accepting(part)).toReverse().stream())
        .flatMap(line -> line.payment().stream());
  }
}

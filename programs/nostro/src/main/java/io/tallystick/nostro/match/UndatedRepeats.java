package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.match.BookingDay.Question;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds lines without a booking date that may repeat those of an earlier day. The question ends by
 * itself if a further statement dates the lines, or links theirs to the previous day's balance.
 */
final class UndatedRepeats {
  private final NavigableMap<LocalDate, BookingDay> days;
  private final Lazy<NavigableMap<LocalDate, DayBalance>> balances;

  /**
   * @param opening the balance before the first day, in minor units
   */
  UndatedRepeats(NavigableMap<LocalDate, BookingDay> days, long opening) {
    this.days = days;
    this.balances = new Lazy<>(() -> DayBalance.of(days, opening, any -> false));
  }

  /**
   * @param lines of one statement, which the day would book
   */
  Optional<Question> question(BookingDay day, List<StoredLine> lines) {
    DayPart part = day.partOf(lines.get(0).statement());
    return earlierDayWith(lines, day.date())
        .filter(any -> !continuesPreviousDay(part, day))
        .map(
            earlier ->
                Question.about(
                    part,
                    "is not booked: it does not continue the balance, and its entries without a booking date may repeat those of "
                        + earlier));
  }

  /** The previous day always counts, since a bank may give a repeat new dates. */
  private Optional<LocalDate> earlierDayWith(List<StoredLine> lines, LocalDate date) {
    Map<Long, List<StoredLine>> undated =
        lines.stream()
            .filter(line -> line.report().bookingDay() == Report.UNDATED)
            .collect(Collectors.groupingBy(StoredLine::amount));
    LocalDate previous = days.lowerKey(date);
    if (undated.isEmpty() || previous == null) {
      return Optional.empty();
    }
    long first =
        undated.values().stream()
            .flatMap(List::stream)
            .mapToLong(StoredLine::earliestDay)
            .reduce(previous.toEpochDay(), Math::min);
    return days.subMap(LocalDate.ofEpochDay(first), date).values().stream()
        .filter(
            earlier ->
                earlier.booked().stream()
                    .anyMatch(
                        booked ->
                            undated.getOrDefault(booked.amount(), List.of()).stream()
                                .anyMatch(line -> mayRepeat(line, booked))))
        .map(BookingDay::date)
        .findFirst();
  }

  private static boolean mayRepeat(StoredLine line, StoredLine booked) {
    return line.statement() != booked.statement() && !line.report().contradicts(booked.report());
  }

  private boolean continuesPreviousDay(DayPart part, BookingDay day) {
    return part.continues(
        balances.get().lowerEntry(day.date()).getValue().closing(),
        day.parts().stream().filter(other -> other != part).toList());
  }
}

package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A booking day checked against the bank's balances, in minor units.
 *
 * @param explained the balance that follows from all that is booked up to this day
 * @param gap what the bank's balance has beyond the day's booked lines and gaps
 * @param after the statement that follows the gap, or else the day's first
 */
public record DayBalance(long opening, long closing, long explained, long gap, Statement after) {
  /**
   * @param isOpen days with lines that may yet be booked
   */
  static NavigableMap<LocalDate, DayBalance> of(
      NavigableMap<LocalDate, BookingDay> days, long first, Predicate<BookingDay> isOpen) {
    NavigableMap<LocalDate, DayBalance> balances = new TreeMap<>();
    long previous = first;
    long explained = first;
    Optional<LocalDate> unsettled = Optional.empty();
    for (BookingDay day : days.values()) {
      long change = change(day);
      explained += change;
      List<DayPart> next =
          Optional.ofNullable(days.higherEntry(day.date()))
              .map(one -> one.getValue().parts())
              .orElse(List.of());
      long closing = closing(day, previous, previous + change, next, isOpen.test(day));
      balances.put(
          day.date(),
          new DayBalance(
              first(counted(day), previous).opening(),
              closing,
              explained,
              0,
              afterGap(counted(day), previous)));
      LocalDate gapDay = unsettled.orElse(day.date());
      DayBalance withGap = balances.get(gapDay).plus(closing - previous - change);
      balances.put(gapDay, withGap);
      unsettled = withGap.gap != 0 && mayGoOn(day) ? Optional.of(gapDay) : Optional.empty();
      previous = closing;
    }
    return balances;
  }

  private DayBalance plus(long amount) {
    return new DayBalance(opening, closing, explained, gap + amount, after);
  }

  private static long change(BookingDay day) {
    return day.booked().stream().mapToLong(StoredLine::amount).sum()
        + day.parts().stream()
            .filter(part -> !part.beginsDay())
            .flatMap(part -> part.statement().gapBookings().stream())
            .mapToLong(BankPayment::amount)
            .sum();
  }

  /** Where a statement goes on after a day, only its own closing balance confirms a difference. */
  private static boolean mayGoOn(BookingDay day) {
    return day.parts().stream()
        .map(DayPart::statement)
        .anyMatch(one -> one.head().closed().isAfter(day.date()) || isDatedByValue(one));
  }

  /** Releases up to 0.7 dated a page without booking dates by its value dates. */
  private static boolean isDatedByValue(Statement statement) {
    return statement.isFormer()
        && statement.head().page() != 0
        && statement.lines().stream()
            .anyMatch(line -> line.report().bookingDay() == Report.UNDATED);
  }

  private static List<DayPart> counted(BookingDay day) {
    List<DayPart> counted =
        day.parts().stream().filter(part -> !day.isHeld(part) && !day.isExcluded(part)).toList();
    return (counted.isEmpty() ? day.parts() : counted).stream().sorted(DayPart.ORDER).toList();
  }

  /**
   * If the next day continues a statement that is not booked, the difference belongs to this day.
   */
  private static long closing(
      BookingDay day, long previous, long expected, List<DayPart> next, boolean isOpen) {
    Set<Long> openings = next.stream().map(DayPart::opening).collect(Collectors.toSet());
    Optional<Long> continued =
        day.parts().stream().map(DayPart::closing).filter(openings::contains).findFirst();
    if (isOpen && continued.isPresent() && !openings.contains(expected)) {
      return continued.get();
    }
    List<DayPart> parts = counted(day);
    // A statement that nets to zero shows a gap before it only by its opening balance.
    boolean isUnbroken =
        openings.contains(expected)
            || unreached(parts, previous)
                .filter(part -> part.opening() == part.closing())
                .isEmpty();
    if (isUnbroken && parts.stream().anyMatch(part -> part.closing() == expected)) {
      return expected;
    }
    return Collections.max(
            parts,
            Comparator.comparing(DayPart::endsDay)
                .thenComparing(part -> openings.contains(part.closing()))
                .thenComparing(
                    part ->
                        parts.stream()
                            .noneMatch(
                                other ->
                                    other != part
                                        && other.positionsOf(part.closing()).findAny().isPresent()))
                .thenComparing(DayPart.ORDER))
        .closing();
  }

  private static DayPart first(List<DayPart> parts, long previous) {
    return parts.stream()
        .filter(part -> part.opening() == previous)
        .findFirst()
        .or(() -> unreached(parts, previous))
        .orElse(parts.get(0));
  }

  private static Statement afterGap(List<DayPart> parts, long previous) {
    return unreached(parts, previous)
        .or(() -> parts.stream().filter(part -> !part.statement().addsUp()).findFirst())
        .orElse(parts.get(0))
        .statement();
  }

  private static Optional<DayPart> unreached(List<DayPart> parts, long previous) {
    Set<Long> closings =
        parts.stream()
            .filter(part -> part.opening() != part.closing())
            .map(DayPart::closing)
            .collect(Collectors.toSet());
    return parts.stream()
        .filter(part -> part.opening() != previous && !closings.contains(part.opening()))
        .filter(
            part ->
                parts.stream().noneMatch(other -> other != part && other.reaches(part.opening())))
        .findFirst();
  }
}

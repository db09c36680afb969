package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import io.tallystick.nostro.table.StatementHabits;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds skipped numbers, pages and days. Balances do not show a missing statement that nets to
 * zero.
 */
final class MissingStatements {
  /**
   * In a series without any consecutive numbers, a larger step shows that they are dates or codes.
   */
  private static final int STEP_MAX = 20;

  /** Some banks put the year before a number of three digits. */
  private static final int NUMBERS_A_YEAR = 1_000;

  /** An account counts as swept for so many days after a day that nets to zero. */
  private static final int SWEPT_DAYS = 10;

  private final NavigableMap<LocalDate, BookingDay> days;
  private final StatementHabits habits;
  private final Optional<LocalDate> from;
  private final Map<Statement, LocalDate> firstDays = new HashMap<>();
  private final Map<ReportFormat, List<Statement>> series;
  private final Map<Long, List<Statement>> byNumber;
  private final List<Missing> all = new ArrayList<>();

  /**
   * @param day of its open item
   * @param witness the statement that shows it
   * @param days whose entries may be missing
   * @param areWholeDays whether the witness's format had nothing of those days
   */
  record Missing(
      LocalDate day, Statement witness, String what, List<LocalDate> days, boolean areWholeDays) {}

  /**
   * @param from the account's first day; empty if earlier statements were dropped from memory
   */
  MissingStatements(
      NavigableMap<LocalDate, BookingDay> days, StatementHabits habits, Optional<LocalDate> from) {
    this.days = days;
    this.habits = habits;
    this.from = from;
    days.forEach(
        (date, day) -> day.parts().forEach(part -> firstDays.putIfAbsent(part.statement(), date)));
    List<Statement> ordered = firstDays.keySet().stream().sorted(Statement.ORDER).toList();
    this.series =
        ordered.stream()
            .collect(Collectors.groupingBy(Statement::format, TreeMap::new, Collectors.toList()));
    this.byNumber = ordered.stream().collect(Collectors.groupingBy(MissingStatements::number));
    for (List<Statement> own : series.values()) {
      for (int at = 0; at < own.size() && !own.get(at).isFormer(); at++) {
        checkPages(own.get(at), own);
        checkSeries(own.get(at), own.subList(0, at));
      }
    }
  }

  /** What no other statement makes up for. */
  List<Missing> open() {
    return all.stream()
        .filter(one -> !one.days.stream().allMatch(day -> isCovered(one, day)))
        .toList();
  }

  private static long number(Statement statement) {
    return statement.sequence().number();
  }

  private static LocalDate closed(Statement statement) {
    return statement.head().closed();
  }

  private void checkPages(Statement page, List<Statement> own) {
    LocalDate first = firstDays.get(page);
    boolean mayBeDropped = from.isEmpty() && first.equals(days.firstKey());
    if (page.sequence().followsPage()
        && !mayBeDropped
        && !hasNeighbour(page, own, other -> continues(other, page))) {
      all.add(
          new Missing(
              first,
              page,
              "the page before " + page.describe() + " is missing",
              List.of(first),
              false));
    }
    if (page.sequence().hasNextPage()
        && !hasNeighbour(page, own, other -> continues(page, other))) {
      LocalDate last = days.floorKey(closed(page));
      all.add(
          new Missing(
              last,
              page,
              "the page after " + page.describe() + " is missing",
              List.of(last),
              false));
    }
  }

  private boolean hasNeighbour(
      Statement page, List<Statement> own, Predicate<Statement> isNeighbour) {
    BookingDay day = days.get(firstDays.get(page));
    return Stream.concat(byNumber.get(number(page)).stream(), own.stream())
            .anyMatch(
                other ->
                    other != page
                        && (other.format() == page.format() || other.isFormer())
                        && isNeighbour.test(other))
        || overlapping(page)
            .anyMatch(
                other -> !other.sequence().isPage() && other.lines().size() > page.lines().size())
        || day.parts().stream().anyMatch(part -> part.statement() == page && day.isExcluded(part));
  }

  /** Some banks give each page a number of its own, or number no pages. */
  private static boolean continues(Statement first, Statement second) {
    StatementSequence one = first.sequence();
    StatementSequence next = second.sequence();
    if (number(first) == number(second)
        && first.hasUniqueNumber()
        && first.isNear(second)
        && next.firstPage() > 1) {
      return one.firstPage() < next.firstPage() && next.firstPage() <= one.lastPage() + 1;
    }
    return one.hasNextPage()
        && next.followsPage()
        && first.closing() == second.head().opening()
        && !closed(first).isAfter(closed(second))
        && (next.firstPage() <= 1 || next.firstPage() == one.lastPage() + 1)
        && (number(second) == number(first)
            || (number(second) == number(first) + 1 && next.firstPage() <= 1));
  }

  /**
   * @param earlier the statements of its format before it
   */
  private void checkSeries(Statement next, List<Statement> earlier) {
    LocalDate first = firstDays.get(next);
    Optional<Statement> previous =
        earlier.isEmpty() ? Optional.empty() : Optional.of(earlier.get(earlier.size() - 1));
    if (previous
        .filter(one -> number(one) == number(next) && closed(one).equals(closed(next)))
        .isPresent()) {
      if (!next.sequence().followsPage()
          && next.sequence().firstPage() > previous.get().sequence().lastPage() + 1
          && !habits.skipsNumbers()) {
        all.add(
            new Missing(
                first,
                next,
                "the page before " + next.describe() + " is missing",
                List.of(first),
                false));
      }
      return;
    }
    if (hasPredecessor(next, previous)) {
      return;
    }
    Optional<Statement> before =
        number(next) <= 1 || habits.skipsNumbers() ? Optional.empty() : beforeSkip(next, earlier);
    if (before.isPresent()
        && (number(next) - number(before.get()) <= STEP_MAX || counts(series.get(next.format())))) {
      addSkip(before.get(), next);
    } else {
      checkDays(next);
    }
  }

  private static boolean counts(List<Statement> own) {
    return IntStream.range(1, own.size())
        .anyMatch(at -> number(own.get(at)) == number(own.get(at - 1)) + 1);
  }

  private boolean hasPredecessor(Statement next, Optional<Statement> previous) {
    return number(next) > 1
        && byNumber.getOrDefault(number(next) - 1, List.of()).stream()
            .filter(one -> one.format() == next.format() || one.isFormer())
            .anyMatch(
                one ->
                    previous.equals(Optional.of(one))
                        || (next.hasUniqueNumber() && one.isNear(next)));
  }

  /** The statement before the skipped numbers; empty if the numbering begins here. */
  private Optional<Statement> beforeSkip(Statement next, List<Statement> earlier) {
    if (earlier.isEmpty()) {
      return series.getOrDefault(ReportFormat.UNKNOWN, List.of()).stream()
          .filter(one -> !closed(one).isAfter(closed(next)))
          .reduce((one, later) -> later)
          .filter(
              one ->
                  number(one) != 0
                      && number(one) < number(next) - 1
                      && number(next) - number(one) <= STEP_MAX);
    }
    Statement previous = earlier.get(earlier.size() - 1);
    if (number(previous) == number(next)
        || (isNewYear(previous, next) && number(next) % NUMBERS_A_YEAR == 1)) {
      return Optional.empty();
    }
    if (number(previous) != 0 && (number(previous) < number(next) || isNewYear(previous, next))) {
      return Optional.of(previous);
    }
    // A correction with a new number stands among the statements of its own day.
    return earlier.stream()
        .filter(one -> one.hasUniqueNumber() && number(one) < number(next) && one.isNear(next))
        .reduce((one, later) -> later);
  }

  private static boolean isNewYear(Statement previous, Statement next) {
    return closed(previous).getYear() < closed(next).getYear();
  }

  private void addSkip(Statement before, Statement next) {
    LocalDate first = firstDays.get(next);
    Set<Statement> bridges = overlapping(before).collect(Collectors.toSet());
    if (first.isBefore(closed(before)) || overlapping(next).anyMatch(bridges::contains)) {
      return;
    }
    long lowest = number(before) < number(next) ? number(before) + 1 : 1;
    long count = number(next) - lowest;
    String what =
        count == 1
            ? "number " + lowest + " is missing"
            : "numbers %d to %d are missing".formatted(lowest, number(next) - 1);
    List<LocalDate> between = businessDays(closed(before).plusDays(1), next);
    boolean isDaily = between.size() >= count;
    List<LocalDate> suspect =
        isDaily
            ? between
            : Stream.concat(between.stream(), Stream.of(closed(before), first)).toList();
    all.add(
        new Missing(first, next, "gap before " + next.describe() + ": " + what, suspect, isDaily));
  }

  private Stream<Statement> overlapping(Statement statement) {
    return days.subMap(firstDays.get(statement), true, closed(statement), true).values().stream()
        .flatMap(day -> day.overlapping(statement));
  }

  private void checkDays(Statement next) {
    LocalDate first = firstDays.get(next);
    Optional<LocalDate> last = Optional.ofNullable(days.lowerKey(first));
    Optional<LocalDate> start =
        last.map(day -> day.plusDays(1)).or(() -> number(next) == 1 ? Optional.empty() : from);
    List<LocalDate> between =
        start.map(day -> businessDays(day, next)).orElse(List.of()).stream()
            .filter(day -> firstDays.keySet().stream().noneMatch(one -> one.head().covers(day)))
            .toList();
    if (between.isEmpty() || habits.skipsDays() || next.sequence().followsPage()) {
      return;
    }
    if (habits.due().isPresent()
        || (last.isPresent() && next.head().opening() == 0)
        || isSwept(last.orElse(first), first)) {
      String range =
          between.get(0) + (between.size() == 1 ? "" : " to " + between.get(between.size() - 1));
      all.add(
          new Missing(
              first,
              next,
              "gap before " + next.describe() + ": no statement reports " + range,
              between,
              true));
    }
  }

  private boolean isSwept(LocalDate before, LocalDate after) {
    return days.subMap(before.minusDays(SWEPT_DAYS), true, after, true).values().stream()
        .map(BookingDay::booked)
        .anyMatch(
            lines -> !lines.isEmpty() && lines.stream().mapToLong(StoredLine::amount).sum() == 0);
  }

  /** Only the last one is known from a calendar; the others are weekdays. */
  private static List<LocalDate> businessDays(LocalDate start, Statement next) {
    LocalDate last = next.sequence().previousDay();
    return Stream.iterate(start, day -> !day.isAfter(last), day -> day.plusDays(1))
        .filter(day -> day.equals(last) || day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0)
        .toList();
  }

  private boolean isCovered(Missing missing, LocalDate date) {
    Optional<BookingDay> day = Optional.ofNullable(days.get(date));
    for (ReportFormat format : series.keySet()) {
      boolean hasDay = day.filter(one -> one.has(format)).isPresent();
      boolean isWhole =
          all.stream()
              .noneMatch(
                  one ->
                      one.witness.format() == format
                          && one.days.contains(date)
                          && !(one.areWholeDays && hasDay));
      boolean vouches =
          format != ReportFormat.UNKNOWN
              && spans(format, date)
              && day.map(one -> one.hasAllBooked(format)).orElse(true);
      if (isWhole && (vouches || (missing.areWholeDays && hasDay))) {
        return true;
      }
    }
    return false;
  }

  private boolean spans(ReportFormat format, LocalDate day) {
    return !firstDay(format).isAfter(day) && !lastDay(format).isBefore(day);
  }

  LocalDate firstDay(ReportFormat format) {
    return firstDays.get(series.get(format).get(0));
  }

  LocalDate lastDay(ReportFormat format) {
    List<Statement> own = series.get(format);
    return closed(own.get(own.size() - 1));
  }
}

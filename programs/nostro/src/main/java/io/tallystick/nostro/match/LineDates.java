package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides statements into booking days. A line without a booking date counts on its statement's
 * closing day, unless another statement shows that it, or a line after it, was booked earlier.
 */
final class LineDates {
  /** Bounds the comparison of the lines after a forward-dated one. */
  private static final int FOLLOWING_MAX = 16;

  private final List<Statement> statements;

  /** The lines that count before their latest possible day. Days are counted from 1970. */
  private final Map<StoredLine, Integer> moved = new HashMap<>();

  /** Lines by what suggests that another line repeats them. */
  private final Map<Long, List<StoredLine>> witnesses = new HashMap<>();

  private LineDates(List<Statement> statements) {
    this.statements = statements;
  }

  /** Each day's parts are in the order of the statements. */
  static NavigableMap<LocalDate, List<DayPart>> parts(List<Statement> statements) {
    LineDates dates = new LineDates(statements);
    dates.date();
    NavigableSet<Integer> days = new TreeSet<>();
    dates.lines().forEach(line -> days.add(dates.day(line)));
    NavigableMap<LocalDate, List<DayPart>> parts = new TreeMap<>();
    statements.forEach(one -> dates.divide(one, days, parts));
    return parts;
  }

  private Stream<StoredLine> lines() {
    return statements.stream().flatMap(one -> one.lines().stream());
  }

  private int day(StoredLine line) {
    return moved.getOrDefault(line, line.latestDay());
  }

  private static boolean isDated(StoredLine line) {
    return line.earliestDay() == line.latestDay();
  }

  private void date() {
    if (lines().allMatch(LineDates::isDated)) {
      return;
    }
    Map<Integer, Set<Integer>> byValueDay =
        lines()
            .collect(
                Collectors.groupingBy(
                    line -> line.report().valueDay(),
                    Collectors.mapping(StoredLine::latestDay, Collectors.toSet())));
    lines()
        .filter(line -> byValueDay.get(line.report().valueDay()).size() > 1)
        .forEach(this::index);
    boolean hasChanged = !witnesses.isEmpty();
    while (hasChanged) {
      hasChanged = false;
      for (Statement statement : statements) {
        hasChanged |= date(statement);
      }
    }
  }

  /** One witness of a statement and day suffices, which bounds the search among equal lines. */
  private void index(StoredLine line) {
    for (long key : List.of(byBalance(line), byReference(line), byAmount(line))) {
      List<StoredLine> known = witnesses.computeIfAbsent(key, any -> new ArrayList<>(1));
      if (known.stream()
          .noneMatch(
              one ->
                  one.statement() == line.statement()
                      && one.latestDay() == line.latestDay()
                      && one.report().payer().member().equals(line.report().payer().member()))) {
        known.add(line);
      }
    }
  }

  private static long byAmount(StoredLine line) {
    return Hashes.of(line.amount(), line.report().valueDay());
  }

  private static long byBalance(StoredLine line) {
    return Hashes.of(byAmount(line), line.balance());
  }

  private static long byReference(StoredLine line) {
    return Hashes.of(line.bankReference(), byAmount(line));
  }

  /** Returns whether a line has moved. Lines only move to earlier days. */
  private boolean date(Statement statement) {
    boolean hasChanged = false;
    int next = Integer.MAX_VALUE;
    for (int at = statement.lines().size() - 1; at >= 0; at--) {
      StoredLine line = statement.lines().get(at);
      if (!isDated(line)) {
        next = Math.min(day(line), witnessedDay(line, next));
        if (next < day(line)) {
          moved.put(line, next);
          hasChanged = true;
        }
      }
    }
    return hasChanged;
  }

  /**
   * @param next the day of the line after it
   */
  private int witnessedDay(StoredLine line, int next) {
    List<StoredLine> same =
        witnesses(line, byReference(line)).filter(one -> line.hasUniqueReference()).toList();
    if (same.isEmpty()) {
      same =
          Stream.concat(
                  witnesses(line, byBalance(line))
                      .filter(
                          one ->
                              isValuedBy(one)
                                  || (!one.differsInReference(line)
                                      && goOnAlike(fullest(one), line))),
                  witnesses(line, byAmount(line)).filter(one -> isCovered(one, line)))
              .toList();
    }
    OptionalInt dated = same.stream().filter(LineDates::isDated).mapToInt(this::day).max();
    return dated.orElse(
        same.stream().mapToInt(this::day).reduce(Math.max(next, line.earliestDay()), Math::min));
  }

  private Stream<StoredLine> witnesses(StoredLine line, long key) {
    return witnesses.getOrDefault(key, List.of()).stream()
        .filter(
            one -> one.statement() != line.statement() && !one.report().contradicts(line.report()))
        .filter(one -> line.earliestDay() <= day(one) && day(one) <= line.latestDay());
  }

  /** A forward-dated line looks like any equal line of its value date. */
  private boolean isValuedBy(StoredLine witness) {
    return witness.report().valueDay() <= day(witness);
  }

  /** The same line in the longest of its day's cumulative statements. */
  private StoredLine fullest(StoredLine line) {
    Statement own = line.statement();
    return witnesses.get(byBalance(line)).stream()
        .filter(
            one ->
                one.position() == line.position()
                    && one.statement().format() == own.format()
                    && one.statement().head().opened().equals(own.head().opened())
                    && one.statement().head().closed().equals(own.head().closed()))
        .max(Comparator.comparingInt(one -> one.statement().lines().size()))
        .orElse(line);
  }

  /** A statement that repeats a line and closes later also lists all that followed it. */
  private boolean goOnAlike(StoredLine witness, StoredLine line) {
    Statement earlier = witness.statement();
    Statement later = line.statement();
    List<Long> known =
        amounts(Stream.concat(after(witness), Stream.of(earlier).flatMap(this::next)));
    List<Long> own = amounts(after(line));
    if (own.size() >= known.size()) {
      return own.subList(0, known.size()).equals(known);
    }
    return known.subList(0, own.size()).equals(own)
        && (later.sequence().hasNextPage()
            || !later.head().closed().isAfter(earlier.head().closed()));
  }

  private static List<Long> amounts(Stream<StoredLine> lines) {
    return lines.limit(FOLLOWING_MAX).map(LineDates::byAmount).toList();
  }

  private static Stream<StoredLine> after(StoredLine line) {
    List<StoredLine> lines = line.statement().lines();
    return lines.subList(line.position() + 1, lines.size()).stream();
  }

  /** The lines of the statement that continues another on its closing day, if there is one. */
  private Stream<StoredLine> next(Statement statement) {
    return statements.stream()
        .filter(
            one ->
                one.format() == statement.format()
                    && one.head().closed().equals(statement.head().closed())
                    && Statement.ORDER.compare(one, statement) > 0
                    && !one.lines().isEmpty())
        .min(Statement.ORDER)
        .filter(one -> one.head().opening() == statement.closing())
        .stream()
        .flatMap(one -> one.lines().stream());
  }

  /** Whether the line's statement must list the witness, in whatever order. */
  private boolean isCovered(StoredLine witness, StoredLine line) {
    StatementHead head = line.statement().head();
    return day(witness) == line.report().bookingDay()
        || (isValuedBy(witness)
            && head.opened().toEpochDay() < day(witness)
            && day(witness) < line.latestDay());
  }

  /**
   * @param days on which any statement has lines
   */
  private void divide(
      Statement statement, NavigableSet<Integer> days, Map<LocalDate, List<DayPart>> parts) {
    NavigableMap<Integer, List<StoredLine>> own =
        statement.lines().stream()
            .collect(Collectors.groupingBy(this::day, TreeMap::new, Collectors.toList()));
    if (own.isEmpty() || !statement.sequence().hasNextPage()) {
      own.putIfAbsent((int) statement.head().closed().toEpochDay(), List.of());
    }
    // It states that a day in its middle has no lines, which may contradict another statement.
    days.subSet(own.firstKey(), own.lastKey()).forEach(day -> own.putIfAbsent(day, List.of()));
    long balance = statement.head().opening();
    for (int day : own.keySet()) {
      DayPart part =
          new DayPart(statement, own.get(day), balance, day > own.firstKey(), day < own.lastKey());
      parts.computeIfAbsent(LocalDate.ofEpochDay(day), any -> new ArrayList<>()).add(part);
      balance = part.closing();
    }
  }
}

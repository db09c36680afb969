package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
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
 * closing day, unless another statement shows that it, or a line after it, was booked earlier. Such
 * a witness is an equal line with the same unique reference, with the same balance and {@link
 * LineNeighbours neighbours}, or on a day that the statement covers in full.
 */
final class LineDates {
  /** Bounds the search where a balance recurs all day. */
  private static final int RECURRENCES_MAX = 32;

  private final List<Statement> statements;
  private final Lazy<LineNeighbours> neighbours;

  /** The lines that count before their latest possible day. Days are counted from 1970. */
  private final Map<StoredLine, Integer> moved = new HashMap<>();

  /** Lines by what suggests that another line repeats them. */
  private final Map<Long, List<StoredLine>> witnesses = new HashMap<>();

  private LineDates(List<Statement> statements) {
    this.statements = statements;
    this.neighbours = new Lazy<>(() -> new LineNeighbours(statements));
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

  private void index(StoredLine line) {
    index(line, byBalance(line), RECURRENCES_MAX);
    index(line, byReference(line), 1);
    index(line, line.amountAndValueDay(), 1);
  }

  /** Keeps the last few of a statement's equal lines, which bounds the search among them. */
  private void index(StoredLine line, long key, int most) {
    List<StoredLine> known = witnesses.computeIfAbsent(key, any -> new ArrayList<>(1));
    List<StoredLine> equal =
        known.stream()
            .filter(
                one ->
                    one.statement() == line.statement()
                        && one.latestDay() == line.latestDay()
                        && one.report().payer().member().equals(line.report().payer().member()))
            .toList();
    if (equal.size() == most) {
      known.remove(equal.get(0));
    }
    known.add(line);
  }

  private static long byBalance(StoredLine line) {
    return Hashes.of(line.amountAndValueDay(), line.balance());
  }

  private static long byReference(StoredLine line) {
    return Hashes.of(line.bankReference(), line.amountAndValueDay());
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
   * Uses only the strongest kind of witness that the line has.
   *
   * @param next the day of the line after it
   */
  private int witnessedDay(StoredLine line, int next) {
    List<StoredLine> same =
        witnesses(line, byReference(line)).filter(line::sharesUniqueReference).toList();
    if (same.isEmpty()) {
      same =
          witnesses(line, byBalance(line))
              .filter(one -> day(one) <= next)
              .sorted(Comparator.comparingInt(this::day))
              .filter(one -> neighbours.get().agree(one, line) && !isSuperseded(one))
              .limit(1)
              .toList();
    }
    if (same.isEmpty()) {
      same = witnesses(line, line.amountAndValueDay()).filter(one -> isCovered(one, line)).toList();
    }
    OptionalInt dated = same.stream().filter(LineDates::isDated).mapToInt(this::day).max();
    return dated.orElse(
        same.stream().mapToInt(this::day).reduce(Math.max(next, line.earliestDay()), Math::min));
  }

  /** An undated line is a witness only of a day before this line's closing day. */
  private Stream<StoredLine> witnesses(StoredLine line, long key) {
    return witnesses.getOrDefault(key, List.of()).stream()
        .filter(
            one -> one.statement() != line.statement() && !one.report().contradicts(line.report()))
        .filter(one -> line.earliestDay() <= day(one) && day(one) <= line.latestDay())
        .filter(one -> isDated(one) || day(one) < line.latestDay());
  }

  /** Whether a longer, cumulative statement lists the line too, and ends its day differently. */
  private boolean isSuperseded(StoredLine line) {
    Statement own = line.statement();
    return witnesses.get(line.amountAndValueDay()).stream()
        .map(StoredLine::statement)
        .anyMatch(
            one ->
                one.format() == own.format()
                    && one.head().opened().equals(own.head().opened())
                    && one.head().closed().equals(own.head().closed())
                    && one.head().opening() == own.head().opening()
                    && one.closing() != own.closing()
                    && one.lines().size() > own.lines().size()
                    && !own.sequence().isAfter(one.sequence()));
  }

  /**
   * Whether the line's statement must list the witness, in whatever order. A forward-dated witness
   * looks like any equal line of its value date.
   */
  private boolean isCovered(StoredLine witness, StoredLine line) {
    StatementHead head = line.statement().head();
    return day(witness) == line.report().bookingDay()
        || (witness.report().valueDay() <= day(witness)
            && head.opened().toEpochDay() < day(witness)
            && day(witness) < line.latestDay()
            && !isListedBefore(witness, line));
  }

  /** If its statement has already listed the witness, the line is another, back-valued payment. */
  private boolean isListedBefore(StoredLine witness, StoredLine line) {
    return witnesses.get(byBalance(witness)).stream()
        .anyMatch(one -> one.statement() == line.statement() && one.position() < line.position());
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

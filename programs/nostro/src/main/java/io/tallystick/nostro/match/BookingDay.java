package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.message.ReportFormat;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides a booking day from all its statements: which lines to book, and what to ask.
 *
 * <p>Formats are never added together. A format books its surplus only if it has all that is booked
 * for the day. Nothing here reverses a payment, and a day that people or an earlier release have
 * decided books nothing by itself.
 */
public final class BookingDay {
  private final LocalDate date;
  private final List<DayPart> parts;
  private final List<StoredLine> booked;
  private final Optional<DayDecision> decision;
  private final Coverage habit;
  private final Set<DayPart> excluded;
  private final Lazy<Map<ReportFormat, Reading>> readings = new Lazy<>(this::read);
  private final boolean isAgreed;

  /** The day according to one format, compared with what is booked. */
  private record Reading(
      List<DayPart> parts, Tally tally, List<StoredLine> surplus, boolean hasAllBooked) {
    DayPart newest() {
      return tally.counted().get(tally.counted().size() - 1);
    }

    /** Statements of another format that begin where these lines end, or end where they begin. */
    Stream<DayPart> adjoining(Reading other) {
      // A format that sorts its lines passes through other balances.
      if (other.hasAllBooked && other.parts.stream().anyMatch(part -> opensAt(part.opening()))) {
        return Stream.empty();
      }
      return other.tally.counted().stream()
          .filter(part -> part.size() > 0)
          .filter(
              part ->
                  (reaches(part.opening()) && !leaves(part.opening()))
                      || (leaves(part.closing()) && !reaches(part.closing())));
    }

    private boolean opensAt(long balance) {
      return parts.stream().anyMatch(part -> part.opening() == balance);
    }

    private boolean reaches(long balance) {
      return parts.stream().anyMatch(part -> part.reaches(balance));
    }

    private boolean leaves(long balance) {
      return parts.stream().anyMatch(part -> part.positionsOf(balance).findAny().isPresent());
    }
  }

  /**
   * @param newcomer the statement that a plain acceptance declares right; empty if people must name
   *     the statements
   */
  public record Question(String what, Optional<DayPart> newcomer) {
    static Question about(DayPart part, String what) {
      return new Question(part.statement().describe() + ' ' + what, Optional.of(part));
    }
  }

  /**
   * @param parts in the order of loading
   * @param booked one line for each payment of the day
   * @param agreed by day, the {@link #state} in which it last had nothing to book, hold or ask.
   *     This spares an import the comparisons of the days that it does not touch
   */
  BookingDay(
      LocalDate date,
      List<DayPart> parts,
      List<StoredLine> booked,
      Optional<DayDecision> decision,
      Coverage habit,
      Map<LocalDate, Long> agreed) {
    this.date = date;
    this.parts = parts;
    this.booked = booked;
    this.decision = decision;
    this.habit = habit;
    this.excluded =
        parts.stream()
            .filter(part -> isSeen(part) && !isNamed(part) && hasSurplus(part.lines()))
            .collect(Collectors.toSet());
    long state = state();
    this.isAgreed = Objects.equals(agreed.get(date), state);
    if (!isAgreed && !isDecided() && surplus().isEmpty() && question().isEmpty()) {
      agreed.put(date, state);
    }
  }

  /** A hash of all that the rule reads. Stored lines never change. */
  private long state() {
    LongStream statements =
        parts.stream()
            .flatMapToLong(
                part ->
                    LongStream.of(
                        part.statement().number(),
                        part.size(),
                        part.opening(),
                        part.statement().reuse()));
    long reports =
        booked.stream().mapToLong(line -> line.payment().orElseThrow().reports().size()).sum();
    return LongStream.concat(
            statements, LongStream.of(booked.size(), reports, Boolean.hashCode(isDecided())))
        .reduce(Hashes.of(habit.name()), Hashes::of);
  }

  private Map<ReportFormat, Reading> read() {
    return parts.stream()
        .filter(part -> !part.statement().isFormer() && !excluded.contains(part))
        .sorted(Comparator.comparing(part -> !isNamed(part)))
        .collect(
            Collectors.groupingBy(
                DayPart::format,
                LinkedHashMap::new,
                Collectors.collectingAndThen(Collectors.toList(), this::read)));
  }

  /**
   * A day that people or release 0.8 have booked is in no doubt, until a further statement adds to
   * it.
   */
  private Reading read(List<DayPart> own) {
    Tally tally = Tally.of(own, habit);
    boolean isSettled =
        isDecided() || own.stream().allMatch(part -> part.statement().head().content().isSettled());
    List<StoredLine> lines =
        isSettled && !tally.doubts().isEmpty() && !hasSurplus(tally.most())
            ? tally.most()
            : tally.least();
    if (lines.equals(booked)) {
      return new Reading(own, tally, List.of(), true);
    }
    LinePairs pairs = LinePairs.withBooked(lines, booked);
    return new Reading(own, tally, pairs.surplus(), pairs.lacking().isEmpty());
  }

  private boolean isSeen(DayPart part) {
    return decision.filter(one -> one.hasSeen(part)).isPresent();
  }

  private boolean isNamed(DayPart part) {
    return decision.filter(one -> one.names(part)).isPresent();
  }

  private boolean hasSurplus(List<StoredLine> lines) {
    return !LinePairs.withBooked(lines, booked).surplus().isEmpty();
  }

  public LocalDate date() {
    return date;
  }

  public List<DayPart> parts() {
    return parts;
  }

  DayPart partOf(Statement statement) {
    return parts.stream().filter(part -> part.statement() == statement).findFirst().orElseThrow();
  }

  public List<StoredLine> booked() {
    return booked;
  }

  boolean isDecided() {
    return decision.isPresent();
  }

  /** Whether people have left it out, and it has lines that are not booked. */
  public boolean isExcluded(DayPart part) {
    return excluded.contains(part) || (isSeen(part) && !isNamed(part) && contradicts(part));
  }

  boolean isHeld(DayPart part) {
    return !isSeen(part) && contradicts(part);
  }

  /** Whether some of its lines wait for a decision, since it may repeat another statement. */
  boolean isInDoubt(DayPart part) {
    return readings.get().values().stream().anyMatch(one -> doubts(one).containsKey(part));
  }

  private boolean contradicts(DayPart part) {
    return !isAgreed
        && readings.get().values().stream().anyMatch(one -> one.tally.held().containsKey(part));
  }

  boolean has(ReportFormat format) {
    return parts.stream().anyMatch(part -> part.format() == format);
  }

  boolean hasAllBooked(ReportFormat format) {
    return readings.get().containsKey(format)
        ? readings.get().get(format).hasAllBooked
        : booked.isEmpty();
  }

  Stream<Statement> overlapping(Statement statement) {
    return readings.get().values().stream().flatMap(one -> one.tally.overlapping(statement));
  }

  /** The lines to book without asking, in any order. */
  List<StoredLine> surplus() {
    if (isAgreed || isDecided() || has(ReportFormat.UNKNOWN)) {
      return List.of();
    }
    return readings.get().values().stream()
        .filter(one -> one.hasAllBooked && !one.surplus.isEmpty())
        .map(Reading::surplus)
        .findFirst()
        .orElse(List.of());
  }

  /** What remains in doubt, provided that no {@link #surplus} is left to book. */
  Optional<Question> question() {
    if (isAgreed) {
      return Optional.empty();
    }
    List<Reading> open = readings.get().values().stream().filter(one -> !isSettled(one)).toList();
    return Stream.<Function<Reading, Optional<Question>>>of(
            this::contradiction, this::doubt, this::unbooked)
        .flatMap(check -> open.stream().flatMap(one -> check.apply(one).stream()))
        .findFirst()
        .or(this::overbooked)
        .or(this::adjoining);
  }

  /** Whether people have decided the day, and the format has brought nothing new since. */
  private boolean isSettled(Reading reading) {
    Tally tally = reading.tally;
    return isDecided()
        && tally.held().keySet().stream().allMatch(this::isSeen)
        && tally.most().size()
            <= Tally.of(reading.parts.stream().filter(this::isSeen).toList(), habit).most().size();
  }

  private Optional<Question> contradiction(Reading reading) {
    return reading.tally.held().entrySet().stream()
        .filter(pair -> !isSeen(pair.getKey()))
        .findFirst()
        .map(
            pair ->
                Question.about(
                    pair.getKey(),
                    "is not booked: it contradicts " + pair.getValue().statement().describe()));
  }

  /** A doubt ends once another statement has booked all that it concerns. */
  private Map<DayPart, DayPart> doubts(Reading reading) {
    Map<DayPart, DayPart> open = new LinkedHashMap<>(reading.tally.doubts());
    open.keySet().removeIf(this::isSeen);
    return open.isEmpty() || hasSurplus(reading.tally.most()) ? open : Map.of();
  }

  private Optional<Question> doubt(Reading reading) {
    return doubts(reading).entrySet().stream()
        .findFirst()
        .map(
            pair ->
                Question.about(
                    pair.getKey(),
                    "may repeat or correct "
                        + pair.getValue().statement().describe()
                        + ", so entries are held"
                        + habitsThatDecide(reading)));
  }

  private String habitsThatDecide(Reading reading) {
    if (habit != Coverage.UNKNOWN || isDecided()) {
      return "";
    }
    List<String> habits = new ArrayList<>();
    if (Tally.of(reading.parts, Coverage.SEPARATE).isCertain()) {
      habits.add("separate if each statement has only new entries");
    }
    if (Tally.of(reading.parts, Coverage.CUMULATIVE).isCertain()) {
      habits.add("cumulative if each statement repeats the day's earlier ones");
    }
    return habits.isEmpty()
        ? ""
        : ". In the column statements of nostros, declare " + String.join(", or ", habits);
  }

  private Optional<Question> unbooked(Reading reading) {
    boolean extendsNamed =
        !reading.hasAllBooked && reading.tally.counted().stream().anyMatch(this::isNamed);
    if (!extendsNamed
        && !(isDecided() ? hasSurplus(reading.tally.most()) : !reading.surplus.isEmpty())) {
      return Optional.empty();
    }
    String why =
        isDecided()
            ? "the day was decided without it"
            : has(ReportFormat.UNKNOWN)
                ? "an earlier release has booked this day"
                : "another format has other entries for this day";
    Question question = Question.about(reading.newest(), "has entries that are not booked: " + why);
    boolean isClear = LinePairs.withBooked(reading.tally.most(), booked).lacking().isEmpty();
    return Optional.of(isClear ? question : new Question(question.what(), Optional.empty()));
  }

  private Optional<Question> overbooked() {
    if (isDecided()
        || readings.get().isEmpty()
        || readings.get().values().stream().anyMatch(Reading::hasAllBooked)) {
      return Optional.empty();
    }
    return Optional.of(
        new Question(
            "more is booked for this day than the imported statements of any one format prove",
            Optional.empty()));
  }

  /** Lines before or after all that is booked may look like booked ones, but are not. */
  private Optional<Question> adjoining() {
    Collection<Reading> all = readings.get().values();
    return all.stream()
        .filter(one -> one.hasAllBooked && !isDecided())
        .flatMap(one -> all.stream().flatMap(one::adjoining))
        .findFirst()
        .map(
            part ->
                part.statement().describe()
                    + " is not booked: it lies outside the statements of another format")
        .map(what -> new Question(what, Optional.empty()));
  }

  /** The statements of the newcomer's format, without those that a newer one contradicts. */
  public List<DayPart> accepting(DayPart newcomer) {
    List<DayPart> own =
        parts.stream()
            .filter(part -> part.format() == newcomer.format() && !isExcluded(part))
            .toList();
    List<DayPart> named = new ArrayList<>();
    for (DayPart newer : DayPart.joinPages(own)) {
      named.removeIf(
          known -> !isSeen(newer) && new FitRule(known, newer, own).fits(habit).isEmpty());
      named.add(newer);
    }
    return named.stream().flatMap(DayPart::pages).toList();
  }

  /**
   * For each format that has all that is booked: its lines, with the lines that have booked them.
   */
  public Stream<Map<StoredLine, StoredLine>> confirmations() {
    return readings.get().values().stream()
        .filter(Reading::hasAllBooked)
        .map(one -> LinePairs.withBooked(one.tally.least(), booked).pairs());
  }
}

package io.tallystick.nostro.match;

import io.tallystick.nostro.match.BookingDay.Question;
import io.tallystick.nostro.match.BookingDays.Due;
import io.tallystick.nostro.match.BookingDays.Fault;
import io.tallystick.nostro.match.MissingStatements.Missing;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides for each booking day of an account what is due, in question or missing. */
final class DayReview {
  private final NavigableMap<LocalDate, Fault> faults = new TreeMap<>();
  private final Map<LocalDate, Question> questions = new HashMap<>();
  private final List<Due> due = new ArrayList<>();
  private final DecidedGaps gaps;
  private final MissingStatements missing;
  private final UndatedRepeats repeats;

  private DayReview(DecidedGaps gaps, MissingStatements missing, UndatedRepeats repeats) {
    this.repeats = repeats;
    this.gaps = gaps;
    this.missing = missing;
  }

  static BookingDays of(
      NostroBooks books, Nostro nostro, Optional<DroppedPast> past, Map<LocalDate, Long> agreed) {
    List<Statement> statements =
        books.statements().stream()
            .filter(one -> one.isComplete() || (one.isFormer() && !one.lines().isEmpty()))
            .toList();
    NavigableMap<LocalDate, BookingDay> days = new TreeMap<>();
    Set<BankPayment> repeated = new HashSet<>();
    LineDates.parts(statements)
        .forEach(
            (date, parts) -> {
              List<StoredLine> booked = booked(parts, repeated);
              if (past.map(one -> date.isAfter(one.day())).orElse(true)) {
                days.put(
                    date,
                    new BookingDay(
                        date,
                        parts,
                        booked,
                        books.decided().decision(date),
                        nostro.habits().coverage(),
                        agreed));
              }
            });
    Optional<LocalDate> from = past.isPresent() ? Optional.empty() : Optional.of(nostro.from());
    long opening = past.map(DroppedPast::closing).orElse(nostro.openingBalance());
    DayReview review =
        new DayReview(
            new DecidedGaps(days, statements),
            new MissingStatements(days, nostro.habits(), from),
            new UndatedRepeats(days, opening));
    days.values().forEach(day -> review.decide(day, books));
    NavigableMap<LocalDate, DayBalance> balances =
        DayBalance.of(days, opening, day -> review.faults.containsKey(day.date()));
    review.addGaps(balances);
    return new BookingDays(days, balances, review.faults, review.questions, review.due, opening);
  }

  /** A payment that several statements list counts only at its first line. */
  private static List<StoredLine> booked(List<DayPart> parts, Set<BankPayment> repeated) {
    return parts.stream()
        .flatMap(part -> part.lines().stream())
        .filter(
            line ->
                line.payment()
                    .filter(one -> one.statements().size() == 1 || repeated.add(one))
                    .isPresent())
        .toList();
  }

  private void decide(BookingDay day, NostroBooks books) {
    LocalDate date = day.date();
    Statement first = day.parts().get(0).statement();
    List<List<StoredLine>> approved =
        byStatement(
            day.parts().stream()
                .flatMap(part -> part.lines().stream())
                .filter(line -> books.decided().isApproved(line) || isHalfBooked(line)));
    List<List<StoredLine>> surplus = byStatement(day.surplus().stream());
    Optional<Question> hold =
        surplus.stream()
            .filter(lines -> gaps.isDeclaredEmpty(date, lines))
            .findFirst()
            .map(lines -> late(day.partOf(lines.get(0).statement())))
            .or(
                () ->
                    surplus.stream()
                        .flatMap(lines -> repeats.question(day, lines).stream())
                        .findFirst());
    List<List<StoredLine>> toBook = approved.isEmpty() && hold.isEmpty() ? surplus : approved;
    toBook.forEach(lines -> due.add(new Due(day, lines, gaps.isAssigned(date, lines))));
    if (!toBook.isEmpty() || books.decided().toReverse().containsValue(date)) {
      String what =
          day.isDecided()
              ? "the approved difference is not booked yet"
              : "stored entries are not booked yet";
      faults.put(date, new Fault(ItemKind.INCOMPLETE, what + ": run bank import", first));
    } else {
      hold.or(day::question)
          .or(() -> FormatChange.question(day, missing))
          .ifPresent(
              question -> {
                questions.put(date, question);
                faults.put(date, new Fault(ItemKind.CONFLICT, question.what(), first));
              });
    }
  }

  private static boolean isHalfBooked(StoredLine line) {
    return !line.statement().isFormer()
        && line.payment().filter(one -> one.unsplit() != 0).isPresent();
  }

  private static List<List<StoredLine>> byStatement(Stream<StoredLine> lines) {
    return List.copyOf(
        lines
            .sorted(Comparator.comparingInt(StoredLine::position))
            .collect(
                Collectors.groupingBy(
                    StoredLine::statement,
                    () -> new TreeMap<>(Statement.ORDER),
                    Collectors.toList()))
            .values());
  }

  private static Question late(DayPart part) {
    return Question.about(
        part, "is not booked: operators have confirmed that nothing is missing here");
  }

  private void addGaps(NavigableMap<LocalDate, DayBalance> balances) {
    Map<LocalDate, List<Missing>> skipped =
        missing.open().stream()
            .filter(one -> !gaps.end(one))
            .collect(Collectors.groupingBy(Missing::day));
    balances.forEach(
        (date, balance) -> {
          List<Missing> own = skipped.getOrDefault(date, List.of());
          String what = own.stream().map(Missing::what).collect(Collectors.joining("; "));
          if (balance.gap() != 0) {
            faults.putIfAbsent(
                date,
                new Fault(
                    ItemKind.GAP,
                    what.isEmpty() ? describeGap(balance.after()) : what,
                    balance.after()));
          } else if (!own.isEmpty()) {
            faults.putIfAbsent(date, new Fault(ItemKind.GAP, what, own.get(0).witness()));
          }
        });
  }

  private static String describeGap(Statement after) {
    String name = after.head().name();
    if (!after.gapBookings().isEmpty()) {
      return "the amount booked for a gap before " + name + " differs from the gap";
    }
    return after.addsUp()
        ? "gap before " + name + ": a statement is missing"
        : "the entries booked for " + name + " miss its closing balance: load it again";
  }
}

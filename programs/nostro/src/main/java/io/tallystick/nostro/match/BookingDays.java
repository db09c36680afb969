package io.tallystick.nostro.match;

import io.tallystick.nostro.match.BookingDay.Question;
import io.tallystick.nostro.match.MissingStatements.Missing;
import io.tallystick.nostro.message.ReportFormat;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All booking days of an account, as its stored statements decide them. Valid until the books
 * change.
 */
public final class BookingDays {
  private final NavigableMap<LocalDate, BookingDay> days = new TreeMap<>();
  private final NavigableMap<LocalDate, DayBalance> balances;
  private final NavigableMap<LocalDate, Fault> faults = new TreeMap<>();
  private final Map<LocalDate, Question> questions = new HashMap<>();
  private final List<Due> due = new ArrayList<>();
  private final DecidedGaps gaps;
  private final MissingStatements missing;
  private final long opening;

  /**
   * Lines of one statement and day that are to be booked, in their order.
   *
   * @param isInAssignedGap whether members may have their money already
   */
  public record Due(BookingDay day, List<StoredLine> lines, boolean isInAssignedGap) {}

  /**
   * The one open item of a day.
   *
   * @param statement the one before which a gap is booked
   */
  record Fault(ItemKind kind, String what, Statement statement) {}

  BookingDays(
      NostroBooks books, Nostro nostro, Optional<DroppedPast> past, Map<LocalDate, Long> agreed) {
    List<Statement> statements =
        books.statements().stream()
            .filter(one -> one.isComplete() || (one.isFormer() && !one.lines().isEmpty()))
            .toList();
    Set<BankPayment> repeated = new HashSet<>();
    LineDates.parts(statements)
        .forEach(
            (date, parts) -> {
              List<StoredLine> booked =
                  parts.stream()
                      .flatMap(part -> part.lines().stream())
                      .filter(
                          line ->
                              line.payment()
                                  .filter(one -> one.statements().size() == 1 || repeated.add(one))
                                  .isPresent())
                      .toList();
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
    this.opening = past.map(DroppedPast::closing).orElse(nostro.openingBalance());
    this.gaps = new DecidedGaps(days, statements);
    this.missing =
        new MissingStatements(
            days,
            nostro.habits(),
            past.isPresent() ? Optional.empty() : Optional.of(nostro.from()));
    UndatedRepeats repeats = new UndatedRepeats(days, opening);
    days.values().forEach(day -> decide(day, books, repeats));
    this.balances = DayBalance.of(days, opening, day -> faults.containsKey(day.date()));
    addGaps();
  }

  private void decide(BookingDay day, NostroBooks books, UndatedRepeats repeats) {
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
            .map(lines -> late(day, lines.get(0).statement()))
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

  private static Question late(BookingDay day, Statement statement) {
    DayPart part =
        day.parts().stream().filter(one -> one.statement() == statement).findFirst().orElseThrow();
    return Question.about(
        part, "is not booked: operators have confirmed that nothing is missing here");
  }

  private void addGaps() {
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

  public Collection<BookingDay> all() {
    return days.values();
  }

  public Optional<BookingDay> on(LocalDate date) {
    return Optional.ofNullable(days.get(date));
  }

  public NavigableMap<LocalDate, DayBalance> balances() {
    return balances;
  }

  /** Oldest day first. Once they are booked, another format may have further lines. */
  public List<Due> due() {
    return due;
  }

  public Optional<Question> question(LocalDate date) {
    return Optional.ofNullable(questions.get(date));
  }

  public NavigableSet<LocalDate> gapDays() {
    return faults.keySet().stream()
        .filter(day -> faults.get(day).kind() == ItemKind.GAP)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  NavigableMap<LocalDate, Fault> faults() {
    return faults;
  }

  /** Whether a statement has booked nothing on a day that asks. */
  public boolean isInQuestion(Statement statement) {
    return questions.keySet().stream()
        .flatMap(date -> days.get(date).parts().stream())
        .anyMatch(
            part ->
                part.statement() == statement
                    && part.lines().stream().allMatch(line -> line.payment().isEmpty()));
  }

  /** The bank's last balance; the account's opening balance without a statement. */
  public long closing() {
    return balances.isEmpty() ? opening : balances.lastEntry().getValue().closing();
  }

  /** The last balance without the open gaps. */
  long explained() {
    return balances.isEmpty() ? opening : balances.lastEntry().getValue().explained();
  }

  /** Whether a statement that is held or has yet to arrive may have a payment of about that day. */
  boolean mayGrow(LocalDate date) {
    LocalDate next = days.higherKey(date);
    if (next == null) {
      return on(date).filter(day -> day.has(ReportFormat.UNKNOWN)).isEmpty();
    }
    return !days.get(next).has(ReportFormat.UNKNOWN)
        && faults.ceilingKey(date.minusDays(Report.LAG_DAYS_MAX)) != null;
  }
}

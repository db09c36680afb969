package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One movement on a nostro account, with all its reports and the place of its money. */
public final class BankPayment {
  private static final String REST = "/rest/";

  private final String key;
  private final long bookedNs;
  private final int reportedDay;
  private List<Report> reports;
  private Placement placement;
  private int moves;
  private boolean isMoved;
  private boolean wasReleased;
  private int confirmations;

  /**
   * A snapshot has only their numbers. Kryo follows links recursively, so a long run of overlapping
   * statements would overflow its stack.
   */
  private transient List<Statement> statements = List.of();

  /** Takes the place of statements that were dropped from memory: the earliest closing day. */
  private int droppedDay = Report.UNDATED;

  private Optional<BankPayment> batch = Optional.empty();
  private List<BankPayment> parts = List.of();

  /**
   * A payment after its first report.
   *
   * @param reported closing day of that statement, or the day on which that notice was read
   */
  public BankPayment(
      String key, Report report, Placement placement, LocalDate reported, long bookedNs) {

    this.key = key;
    this.reports = List.of(report);
    this.placement = placement;
    this.reportedDay = Report.day(Optional.of(reported));
    this.bookedNs = bookedNs;
  }

  /** Identifies the payment in ids and notes. */
  public String key() {
    return key;
  }

  /**
   * The key of what an order does not explain of a payment, after the payment's move of this
   * number.
   */
  public static String restKey(String payment, int move) {
    return payment + REST + move;
  }

  /** Its key, or that of the payment whose rest it is. */
  String entryKey() {
    int rest = key.indexOf(REST);
    return rest < 0 ? key : key.substring(0, rest);
  }

  public Report first() {
    return reports.get(0);
  }

  public List<Report> reports() {
    return reports;
  }

  /** Minor units, negative for a debit. */
  public long amount() {
    return first().amount();
  }

  public long bookedNs() {
    return bookedNs;
  }

  /** The day on which it was first reported. */
  public LocalDate reported() {
    return LocalDate.ofEpochDay(reportedDay);
  }

  /** The day on which the bank says it booked it. */
  public LocalDate day() {
    return Report.date(first().day()).orElseGet(this::reported);
  }

  public Placement placement() {
    return placement;
  }

  public Place place() {
    return placement.place();
  }

  /** The number of its latest move; 0 if its money is where it was first booked. */
  public int moves() {
    return moves;
  }

  /** How often it changed between being on a statement and not. */
  public int confirmations() {
    return confirmations;
  }

  /** Whether a move has changed more than its value date. */
  public boolean isMoved() {
    return isMoved;
  }

  /**
   * The day before which its money must not be used; empty if it is available. Without a
   * statement's value date, the latest one of its notices counts.
   */
  public Optional<LocalDate> forwardTo(LocalDate today) {
    if (placement.isForward() || wasReleased) {
      return placement.valueDate();
    }
    return reports.stream()
        .filter(one -> one.valueDay() != Report.UNDATED)
        .max(
            Comparator.comparing((Report one) -> one.source() == Source.STATEMENT)
                .thenComparingInt(Report::valueDay))
        .flatMap(one -> one.forwardTo(today));
  }

  /**
   * Whether a report has a later value date than the first one, by which the money was booked. A
   * repeated notice with another date moves no money, so its date does not count.
   */
  public boolean isPostponedBy(Report report) {
    return report.valueDay() > first().valueDay();
  }

  public void move(Placement to, int number) {
    boolean isRedated = to.atOnce().equals(placement.atOnce());
    isMoved |= !isRedated;
    wasReleased |= isRedated && placement.isForward() && !to.isForward();
    placement = to;
    moves = number;
  }

  /** Adds a further report. Statements repeat a line unchanged, so one of them is enough. */
  public void add(Report report) {
    if (report.source() != Source.STATEMENT
        || !has(Source.STATEMENT)
        || addsReference(report)
        || (payer() == 0 && report.payer().identity() != 0)) {
      reports = Stream.concat(reports.stream(), Stream.of(report)).toList();
    }
  }

  private boolean addsReference(Report report) {
    return report
        .references()
        .all()
        .anyMatch(one -> !any(known -> known.references().all().anyMatch(own -> own == one)));
  }

  void stateIn(Statement statement) {
    confirmations += statements.isEmpty() ? 1 : 0;
    statements =
        statements.isEmpty()
            ? statement.alone()
            : Stream.concat(statements.stream(), Stream.of(statement)).toList();
  }

  void removeFrom(Statement statement) {
    statements = statements.stream().filter(one -> one != statement).toList();
  }

  /** Its statements are dropped together or not at all. */
  void forget(Set<Statement> dropped) {
    if (!statements.isEmpty() && dropped.contains(statements.get(0))) {
      droppedDay = Report.day(statedOn());
      statements = List.of();
    }
  }

  /** Whether it was kept when its statements were dropped from memory. */
  public boolean lacksStatements() {
    return droppedDay != Report.UNDATED;
  }

  /** The statements that have it as a line of their own. */
  List<Statement> statements() {
    return statements;
  }

  /** Completes a payment that was read from a snapshot. */
  void restoreStatements(List<Statement> own) {
    statements = own.size() == 1 ? own.get(0).alone() : List.copyOf(own);
  }

  /** Adds a detail of this batch, or a notice that reported a part of this line. */
  public void addPart(BankPayment part) {
    if (parts.isEmpty()) {
      parts = new ArrayList<>();
    }
    parts.add(part);
    if (part.batch.filter(BankPayment::isStated).isEmpty()) {
      part.batch = Optional.of(this);
    }
  }

  public List<BankPayment> parts() {
    return Collections.unmodifiableList(parts);
  }

  /**
   * The amount of a batch that an interrupted load has not yet split into parts; 0 for other
   * payments.
   */
  public long unsplit() {
    return place() == Place.BATCH
        ? amount() - parts.stream().mapToLong(BankPayment::amount).sum()
        : 0;
  }

  /** Whether a statement has it, alone or within a batch. */
  public boolean isStated() {
    return statedOn().isPresent();
  }

  /** The closing day of the earliest statement that has it. */
  public Optional<LocalDate> statedOn() {
    if (first().source() == Source.GAP || first().source() == Source.INTERNAL) {
      return Optional.of(reported());
    }
    if (lacksStatements()) {
      return Optional.of(LocalDate.ofEpochDay(droppedDay));
    }
    if (statements.isEmpty()) {
      return batch.flatMap(BankPayment::statedOn);
    }
    return statements.size() == 1
        ? Optional.of(statements.get(0).head().closed())
        : statements.stream().map(one -> one.head().closed()).min(Comparator.naturalOrder());
  }

  /** Whether a statement had it, and a corrected or reloaded one does not. */
  public boolean isDropped() {
    return !isStated() && (confirmations > 0 || batch.filter(BankPayment::isDropped).isPresent());
  }

  /** Whether a statement's line may still confirm it. */
  public boolean awaitsStatement() {
    return place() != Place.VOID
        && !isStated()
        && !isDropped()
        && parts.stream().noneMatch(BankPayment::isStated);
  }

  boolean has(Source source) {
    return any(report -> report.source() == source);
  }

  boolean hasNotice() {
    return any(report -> report.source().isNotice());
  }

  boolean hasIntraday() {
    return any(report -> report.source().isIntraday());
  }

  boolean any(Predicate<Report> test) {
    for (Report report : reports) {
      if (test.test(report)) {
        return true;
      }
    }
    return false;
  }

  /** Whether nothing rules out that the report is of this payment, apart from its date. */
  boolean admits(Report report) {
    return !any(report::contradicts);
  }

  /** Whether the report may be of this payment even if no reference says so. */
  boolean resembles(Report report) {
    return admits(report) && !any(own -> own.payer().isNamedOtherwise(report.payer()));
  }

  boolean sharesDay(Report report) {
    return any(report::sharesDay);
  }

  /** Ignores an advice's value date once another report states the booking day. */
  boolean sharesBookingDay(Report line) {
    boolean areDated =
        line.bookingDay() != Report.UNDATED && any(own -> own.bookingDay() != Report.UNDATED);
    return areDated ? any(own -> own.bookingDay() == line.bookingDay()) : sharesDay(line);
  }

  /** A statement's value date replaces those of the notices. */
  boolean sharesValueDate(Report report) {
    boolean hasLine = has(Source.STATEMENT);
    return any(
        own ->
            own.valueDay() == report.valueDay() && (own.source() == Source.STATEMENT || !hasLine));
  }

  boolean differsInValueDate(Report report) {
    return report.valueDay() != Report.UNDATED
        && !sharesValueDate(report)
        && any(own -> own.valueDay() != Report.UNDATED);
  }

  /** The {@linkplain Payer#identity identity} of its payer in any report. */
  long payer() {
    return reports.stream()
        .mapToLong(one -> one.payer().identity())
        .filter(one -> one != 0)
        .findFirst()
        .orElse(0);
  }

  /** Notices do not count: one that was taken for a repeat may have another payment's reference. */
  boolean isStatedWithBankReference(Report line) {
    return any(
        own ->
            own.source() == Source.STATEMENT
                && own.references().sharesBankReference(line.references()));
  }

  /** Whether the report quotes one of its references. */
  public boolean sharesReference(Report report) {
    return any(own -> own.references().sharesAny(report.references()));
  }

  boolean sharesBankReference(Report report) {
    return any(own -> own.references().sharesBankReference(report.references()));
  }

  boolean differsInBankReference(Report report) {
    return !sharesBankReference(report)
        && any(own -> own.references().differsInBankReference(report.references()));
  }

  /** Whether a line names the member or the UETR of a payment whose reports name no party. */
  public boolean isIdentifiedBy(Report line) {
    boolean addsUetr = line.references().uetr() != 0 && !any(one -> one.references().uetr() != 0);
    return payer() == 0 && sharesValueDate(line) && (line.payer().isMember() || addsUetr);
  }
}

package io.tallystick.nostro.match;

import io.tallystick.base.Checks;
import io.tallystick.nostro.table.Nostro;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The records of one nostro account, in memory. Once {@linkplain #shorten shortened}, the books
 * must not decide about a day or report that they {@linkplain #mayLack(Report) may lack}. Not
 * thread-safe.
 */
public final class NostroBooks {
  private final Nostro nostro;
  private final Map<String, BankPayment> payments = new LinkedHashMap<>();
  private final Map<Integer, Statement> statements = new LinkedHashMap<>();
  private final Map<String, Dispute> disputes = new LinkedHashMap<>();
  private final Map<String, Dispute.End> ends = new TreeMap<>();
  private DecidedDays decided = new DecidedDays();

  /** Payments that were first booked without a statement; those confirmed since are pruned. */
  private final List<BankPayment> unconfirmed = new ArrayList<>();

  private final List<BankPayment> held = new ArrayList<>();

  private int nextStatement = 1;
  private Optional<DroppedPast> past = Optional.empty();

  /** A cache of {@link BookingDay}, which snapshots keep. */
  private final Map<LocalDate, Long> agreed = new TreeMap<>();

  private Optional<BookingDays> days = Optional.empty();

  /** The books in a snapshot. It leaves out the account, whose row in the tables may change. */
  public record Saved(
      List<SavedPayment> payments,
      List<Statement> statements,
      Map<String, Dispute> disputes,
      Map<String, Dispute.End> ends,
      DecidedDays decided,
      List<BankPayment> unconfirmed,
      List<BankPayment> held,
      int nextStatement,
      Optional<DroppedPast> past,
      Map<LocalDate, Long> agreed) {}

  /** A payment with the numbers of its statements. */
  record SavedPayment(BankPayment payment, List<Integer> statements) {
    static SavedPayment of(BankPayment payment) {
      return new SavedPayment(
          payment, payment.statements().stream().map(Statement::number).toList());
    }
  }

  public NostroBooks(Nostro nostro) {
    this.nostro = nostro;
  }

  /** The key under which releases up to 0.7 disputed a statement. */
  String disputeKey(StatementHead head) {
    return nostro.name() + "/statement/" + Long.toHexString(head.digest());
  }

  public void add(BankPayment payment) {
    payments.put(payment.key(), payment);
    unconfirmed.add(payment);
    if (payment.place() == Place.HELD) {
      held.add(payment);
    }
  }

  /**
   * Adds a statement without lines.
   *
   * @param replaces numbers of the statements that it replaces once it is complete
   */
  public Statement add(StatementHead head, List<Integer> replaces, long recordedNs) {
    Statement statement =
        new Statement(
            nextStatement++, head, replaces.stream().map(this::statement).toList(), recordedNs);
    statement.replaceIfWhole();
    statements.put(statement.number(), statement);
    markReuse(statement);
    // A former statement need not have a row that ends its dispute.
    if (statement.isFormer() && disputes.containsKey(disputeKey(head))) {
      end(disputeKey(head), Dispute.End.BOOKED);
    }
    return statement;
  }

  /** Adds a statement's next line, or the next detail of its last line. */
  public void store(int number, Report report, boolean isDetail) {
    statement(number).store(report, isDetail);
    markReuse(statement(number));
  }

  private void markReuse(Statement statement) {
    if (!statement.isFormer() && statement.isComplete()) {
      statement.markReuse(statements.values());
    }
  }

  /** Records that a line, counted from 0, has booked or confirmed a payment. */
  public void link(int statement, int position, BankPayment payment, Report report) {
    StoredLine line = statement(statement).lines().get(position);
    Checks.that(line.payment().isEmpty(), "a line is booked once");
    line.link(payment, report);
    decided.booked(line);
  }

  public DecidedDays decided() {
    return decided;
  }

  /** Whether lines wait to be booked, or payments to be reversed. */
  public boolean hasDue() {
    return !decided.toReverse().isEmpty() || !days().due().isEmpty();
  }

  /** The key of a day's open item, unless that is a gap. */
  public String dayKey(LocalDate day) {
    return nostro.name() + "/day/" + day;
  }

  public void add(Dispute dispute) {
    disputes.put(dispute.key(), dispute);
    ends.remove(dispute.key());
  }

  public void end(String dispute, Dispute.End end) {

    if (ends.get(dispute) != Dispute.End.BOOKED) {
      ends.put(dispute, end);
    }
  }

  public Optional<BankPayment> payment(String key) {
    return Optional.ofNullable(payments.get(key));
  }

  /** All payments in the order of booking. */
  public Collection<BankPayment> payments() {
    return Collections.unmodifiableCollection(payments.values());
  }

  /** Payments that a statement's line may still confirm, in the order of booking. */
  public List<BankPayment> awaitingStatement() {
    unconfirmed.removeIf(payment -> !payment.awaitsStatement());
    return List.copyOf(unconfirmed);
  }

  /** Lines of statements whose money is not booked. */
  public List<BankPayment> heldLines() {
    held.removeIf(payment -> payment.place() != Place.HELD);
    return held.stream().filter(BankPayment::isStated).toList();
  }

  public int nextStatement() {
    return nextStatement;
  }

  public Statement statement(int number) {
    return Objects.requireNonNull(statements.get(number), "statement in memory");
  }

  public boolean hasStatement(int number) {
    return statements.containsKey(number);
  }

  Collection<Statement> allStatements() {
    return statements.values();
  }

  /** The key under which an interrupted load is an open item. */
  String loadKey(Statement statement) {
    return nostro.name() + "/load/" + statement.number();
  }

  /** Whether it lacks lines, and no other statement has taken its place. */
  boolean isInterrupted(Statement statement) {
    return !statement.isComplete()
        && endOf(loadKey(statement)).isEmpty()
        && statements().stream()
            .filter(
                other ->
                    other.isComplete()
                        && other.isFormer() == statement.isFormer()
                        && other.number() > statement.number())
            .noneMatch(other -> other.completes(statement));
  }

  /** Statements in force, in the order of loading. */
  public List<Statement> statements() {
    return allStatements().stream().filter(one -> !one.isReplaced()).toList();
  }

  public BookingDays days() {
    if (days.isEmpty()) {
      days = Optional.of(DayReview.of(this, nostro, past, agreed));
    }
    return days.get();
  }

  /** To be called after any change of a statement or payment. */
  public void changed() {
    days = Optional.empty();
  }

  /**
   * Drops finished statements and payments, and returns the payments.
   *
   * @param nowNs nanoseconds since 1970
   * @param kept period before that time, and before the last statement, of which nothing is dropped
   */
  public Set<BankPayment> shorten(long nowNs, Duration kept) {
    Optional<Cut> cut = Cut.of(this, nowNs, kept);
    cut.ifPresent(this::drop);
    return cut.map(Cut::payments).orElse(Set.of());
  }

  private void drop(Cut cut) {
    for (BookingDay day : days().all()) {
      if (!day.date().isAfter(cut.day())) {
        day.parts().forEach(part -> part.lines().forEach(line -> line.pinTo(day.date())));
        decided.forget(day.date());
        agreed.remove(day.date());
      }
    }
    changed();
    payments.values().removeIf(cut.payments()::contains);
    unconfirmed.removeIf(cut.payments()::contains);
    held.removeIf(cut.payments()::contains);
    payments.values().forEach(payment -> payment.forget(cut.statements()));
    statements.values().removeIf(cut.statements()::contains);

    LongStream uetrs =
        cut.payments().stream()
            .flatMap(payment -> payment.reports().stream())
            .mapToLong(report -> report.references().uetr())
            .filter(uetr -> uetr != 0);
    long reachDay =
        Math.max(cut.reachDay(), past.map(DroppedPast::reachDay).orElse(Long.MIN_VALUE));
    Traces traces = past.map(DroppedPast::uetrs).orElse(Traces.NONE).with(uetrs);
    past = Optional.of(new DroppedPast(cut.day(), cut.closing(), reachDay, traces));
  }

  public boolean isShortened() {
    return past.isPresent();
  }

  /** Whether something of a day may have been dropped. */
  public boolean mayLack(LocalDate day) {
    return past.filter(one -> day.toEpochDay() <= one.reachDay()).isPresent();
  }

  /** Whether a report may repeat or reverse a payment that was dropped. */
  public boolean mayLack(Report report) {
    return past.filter(one -> one.mayConcern(report)).isPresent();
  }

  /**
   * Members' money according to the bank's reports, in minor units: the last closing balance, less
   * gaps, open and forward-dated lines, plus what notices have credited since.
   */
  public long attributed() {
    long sum = days().explained();
    for (BankPayment payment : payments.values()) {
      boolean isStated = payment.isStated();
      if (payment.place() == Place.BATCH) {
        sum -= isStated ? payment.unsplit() : 0;
      } else if (isStated != payment.placement().isAttributed()) {
        sum += isStated ? -payment.amount() : payment.amount();
      }
    }
    return sum;
  }

  public Optional<Dispute> dispute(String key) {
    return Optional.ofNullable(disputes.get(key));
  }

  public Optional<Dispute.End> endOf(String dispute) {
    return Optional.ofNullable(ends.get(dispute));
  }

  /** Whether a dispute waits for a decision, or for its statement to be loaded again. */
  public boolean isDisputed(String key) {
    return disputes.containsKey(key)
        && endOf(key).filter(end -> end != Dispute.End.ACCEPTED).isEmpty();
  }

  public List<Dispute> openDisputes() {
    return disputes.values().stream().filter(one -> isDisputed(one.key())).toList();
  }

  /**
   * Tests whether the statement of a payment's day is loaded and lacks it. A notice that comes on
   * its own day after a statement is not overdue: the bank may send another statement that day.
   */
  public Predicate<BankPayment> overdue() {
    Optional<Statement> newest =
        statements().stream()
            .filter(one -> one.isComplete() && !one.sequence().hasNextPage())
            .max(
                Comparator.comparing((Statement one) -> one.head().closed())
                    .thenComparingLong(Statement::recordedNs));
    LocalDate last = newest.map(one -> one.head().closed()).orElse(LocalDate.MIN);
    long lastNs = newest.map(Statement::recordedNs).orElse(0L);
    Predicate<BankPayment> missedLast =
        one -> one.day().equals(last) && (one.bookedNs() < lastNs || one.reported().isAfter(last));
    return one ->
        !one.isStated() && (one.isDropped() || one.day().isBefore(last) || missedLast.test(one));
  }

  /** A view for a snapshot, valid until the books change. */
  public Saved saved() {
    // Brings the agreed days up to date.
    days();
    return new Saved(
        payments.values().stream().map(SavedPayment::of).toList(),
        List.copyOf(statements.values()),
        disputes,
        ends,
        decided,
        unconfirmed,
        held,
        nextStatement,
        past,
        agreed);
  }

  /** Fills empty books from a snapshot. */
  public void restore(Saved saved) {
    saved.statements.forEach(statement -> statements.put(statement.number(), statement));
    for (SavedPayment one : saved.payments) {
      one.payment().restoreStatements(one.statements().stream().map(this::statement).toList());
      payments.put(one.payment().key(), one.payment());
    }
    disputes.putAll(saved.disputes);
    ends.putAll(saved.ends);
    decided = saved.decided;
    unconfirmed.addAll(saved.unconfirmed);
    held.addAll(saved.held);
    nextStatement = saved.nextStatement;
    past = saved.past;
    agreed.putAll(saved.agreed);
  }
}

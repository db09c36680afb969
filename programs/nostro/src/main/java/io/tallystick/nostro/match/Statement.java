package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A stored statement, or a page with its own balances. Storing it books none of its lines. */
public final class Statement {
  /** A number or reference that recurs within so many days identifies nothing. */
  static final int REUSE_DAYS = 30;

  /** References that count from 1, or are constant, recur among the first lines. */
  private static final int SAMPLE_LINES = 32;

  /** The bank's order, as far as the heads show it. */
  static final Comparator<Statement> ORDER =
      Comparator.comparing((Statement one) -> one.head.closed())
          .thenComparingLong(one -> one.sequence().number())
          .thenComparingInt(one -> one.sequence().firstPage())
          .thenComparingInt(Statement::number);

  private final int number;
  private final StatementHead head;
  private List<Statement> replaces;
  private final long recordedNs;
  private final List<StoredLine> lines = new ArrayList<>();
  private final List<BankPayment> gapBookings = new ArrayList<>();

  /** Shared by all payments that only this statement has, to save memory. */
  private final List<Statement> alone = List.of(this);

  private int reports;
  private long sum;
  private boolean isReplaced;
  private boolean reusesNumber;
  private boolean reusesCreditReferences;
  private boolean reusesDebitReferences;
  private boolean hasRivalPage;

  Statement(int number, StatementHead head, List<Statement> replaces, long recordedNs) {
    this.number = number;
    this.head = head;
    this.replaces = replaces;
    this.recordedNs = recordedNs;
  }

  /** From 1, in the order of loading. */
  public int number() {
    return number;
  }

  /** Its name in commands. The bank's number does not tell a correction from its original. */
  public String label() {
    return "S" + number;
  }

  /** Such as {@code S7 (MT940, statement 42, page 2)}. */
  public String describe() {
    String page =
        sequence().isPage() || sequence().firstPage() > 1 ? ", page " + sequence().firstPage() : "";
    return "%s (%s, %s%s)".formatted(label(), format().statement(), head.name(), page);
  }

  public StatementHead head() {
    return head;
  }

  StatementSequence sequence() {
    return head.sequence();
  }

  public ReportFormat format() {
    return sequence().format();
  }

  /** Whether a release up to 0.7 loaded it. All lines of such a statement have a payment. */
  boolean isFormer() {
    return format() == ReportFormat.UNKNOWN;
  }

  public long recordedNs() {
    return recordedNs;
  }

  public List<StoredLine> lines() {
    return Collections.unmodifiableList(lines);
  }

  Stream<BankPayment> payments() {
    return lines.stream().flatMap(line -> line.payment().stream());
  }

  List<Statement> alone() {
    return alone;
  }

  /** The number of lines and details that are stored. */
  public int reports() {
    return reports;
  }

  void store(Report report, boolean isDetail) {
    reports++;
    if (isDetail) {
      lines.get(lines.size() - 1).addDetail(report);
    } else {
      lines.add(new StoredLine(this, lines.size(), head.opening() + sum, report));
      sum += report.amount();
    }
  }

  /** Adds a line to a {@linkplain #isFormer former} statement. */
  public void add(BankPayment payment, Report line) {
    store(line, /* isDetail= */ false);
    lines.get(lines.size() - 1).link(payment, line);
    replaceIfWhole();
  }

  void replaceIfWhole() {
    if (lines.size() == head.count()) {
      for (Statement earlier : replaces) {
        earlier.isReplaced = true;
        earlier.lines.forEach(StoredLine::unlink);
        gapBookings.addAll(earlier.gapBookings);
        earlier.gapBookings.clear();
      }
      replaces = List.of();
    }
  }

  boolean isReplaced() {
    return isReplaced;
  }

  /** Operators' decisions about a gap before this statement. */
  public List<BankPayment> gapBookings() {
    return Collections.unmodifiableList(gapBookings);
  }

  public void addGapBooking(BankPayment booking) {
    gapBookings.add(booking);
  }

  /** Whether all its lines and their details are stored. */
  public boolean isComplete() {
    if (!isFormer()) {
      return reports == head.content().reports();
    }
    return head.isUnverified()
        || (lines.size() == head.count()
            && (lines.isEmpty()
                || lines.get(lines.size() - 1).payment().map(BankPayment::unsplit).orElse(0L)
                    == 0));
  }

  /** The balance after the lines that are stored. */
  public long closing() {
    return head.isUnverified() ? head.closing() : head.opening() + sum;
  }

  /** Whether its lines lead from the opening to the closing balance. */
  boolean addsUp() {
    return head.opening() + sum == closing();
  }

  boolean hasUniqueNumber() {
    return sequence().number() != 0 && !reusesNumber;
  }

  /** For the lines on the side of an amount: a bank may give all its sweeps one reference. */
  boolean reusesReferences(long amount) {
    return reusesCreditReferences || (amount < 0 && reusesDebitReferences);
  }

  /**
   * Whether it is a later page that neither its number nor its opening balance ties to one
   * statement.
   */
  boolean isLoosePage() {
    return hasRivalPage && !hasUniqueNumber();
  }

  /** Changes whenever its number, its references or its page break are found to recur. */
  int reuse() {
    return Objects.hash(reusesNumber, reusesCreditReferences, reusesDebitReferences, hasRivalPage);
  }

  boolean isNear(Statement other) {
    return Math.abs(head.closed().toEpochDay() - other.head.closed().toEpochDay()) <= REUSE_DAYS;
  }

  /** Marks a number or references that recur, in both statements: either may leave memory first. */
  void markReuse(Collection<Statement> all) {
    Map<Long, StoredLine> own = new HashMap<>();
    for (StoredLine line : lines) {
      if (hasOwnReference(line)) {
        StoredLine same = own.put(line.bankReference(), line);
        if (same != null && Long.signum(same.amount()) == Long.signum(line.amount())) {
          markReused(line, same);
        }
      }
    }
    for (Statement other : all) {
      if (other.format() == format()
          && sequence().firstPage() == other.sequence().firstPage()
          && isNear(other)
          && !other.head.closed().equals(head.closed())) {
        markReuse(other, own);
      }
    }
    // The higher values of a count recur only in statements that are as long.
    List<Statement> pages =
        all.stream()
            .filter(
                other ->
                    sequence().isPage()
                        && other.format() == format()
                        && isNear(other)
                        && other.sequence().number() == sequence().number())
            .toList();
    if (pages.stream().anyMatch(page -> page.reusesCreditReferences)) {
      pages.forEach(page -> page.reusesCreditReferences = true);
    }
    if (!head.content().isSettled()) {
      for (Statement page : pages) {
        markRivals(page, this, pages);
        markRivals(this, page, pages);
      }
    }
  }

  /** Marks the pages after a page break if a third page, of whatever day, fits that break too. */
  private static void markRivals(Statement first, Statement second, List<Statement> pages) {
    if (first.isContinuedBy(second)) {
      List<Statement> next = pages.stream().filter(first::isContinuedBy).toList();
      if (next.size() > 1 || pages.stream().filter(one -> one.isContinuedBy(second)).count() > 1) {
        next.forEach(page -> page.hasRivalPage = true);
      }
    }
  }

  private boolean isContinuedBy(Statement page) {
    return sequence().isContinuedBy(page.sequence())
        && head.closing() == page.head.opening()
        && !head.closed().isAfter(page.head.closed());
  }

  private void markReuse(Statement other, Map<Long, StoredLine> own) {
    if (sequence().number() == other.sequence().number()
        && (beginsAfter(other) || other.beginsAfter(this))) {
      reusesNumber = true;
      other.reusesNumber = true;
    }
    for (StoredLine line : other.lines.subList(0, Math.min(SAMPLE_LINES, other.lines.size()))) {
      StoredLine same = own.get(line.bankReference());
      if (same != null && hasOwnReference(line) && same.report().day() != line.report().day()) {
        markReused(line, same);
        other.markReused(line, same);
      }
    }
  }

  private boolean beginsAfter(Statement other) {
    long firstDay =
        lines.isEmpty() ? head.closed().toEpochDay() : lines.get(0).report().earliestDay();
    return firstDay > other.head.closed().toEpochDay();
  }

  /** A reversal may have the reference of the entry that it takes back. */
  private static boolean hasOwnReference(StoredLine line) {
    return line.bankReference() != 0 && !line.report().isReversal();
  }

  private void markReused(StoredLine line, StoredLine same) {
    reusesDebitReferences = true;
    reusesCreditReferences |= line.amount() > 0 || same.amount() > 0;
  }

  /** Whether it reports all of a statement whose load was interrupted. */
  boolean completes(Statement interrupted) {
    return isFormer()
        ? head.covers(interrupted.head.closed())
            && interrupted.payments().allMatch(one -> one.statements().contains(this))
        : format() != interrupted.format() && head.hasSameEntries(interrupted.head);
  }
}

package io.tallystick.nostro.match;

import java.util.List;
import java.util.Optional;

/**
 * Compares a statement with {@linkplain StatementHead#isUnverified unverified} records of its days.
 * Nothing is booked for those days, since operators may have corrected a fault already: a line that
 * was lost is held, and one that was booked twice drops off the statements. Both are open items.
 */
final class Reload {
  private final StatementHead head;
  private final List<Report> lines;
  private final Overlap overlap;
  private final List<Statement> near;

  /** Records of this very statement, or of its days and with lines that do not add up. */
  private final List<Statement> suspect;

  Reload(StatementHead head, List<Report> lines, Overlap overlap, List<Statement> near) {
    this.head = head;
    this.lines = lines;
    this.overlap = overlap;
    this.near = near;
    this.suspect =
        near.stream()
            .filter(one -> one.head().isUnverified())
            .filter(one -> one.head().hasSameBalances(head) || (!one.addsUp() && touches(one)))
            .toList();
  }

  boolean applies() {
    return !suspect.isEmpty();
  }

  private boolean touches(Statement other) {
    if (other.head().adjoins(head) && other.head().opening() != head.opening()) {
      return false;
    }
    boolean isSameDay = other.head().closed().equals(head.closed());
    return isWithin(other)
        || (other.head().sharesDay(head) && (!isSameDay || overlap.meets(other)));
  }

  private boolean isWithin(Statement other) {
    StatementHead theirs = other.head();
    boolean isPassed = overlap.passes(theirs.opening()) && overlap.passes(theirs.closing());
    boolean liesInside =
        isPassed && !theirs.adjoins(head) && !theirs.closed().isAfter(head.closed());
    return theirs.hasSameBalances(head)
        || (liesInside && (theirs.sharesDay(head) || overlap.pairs(other).paired() > 0));
  }

  StatementPlan plan(Optional<Statement> resumed) {
    List<Statement> replaced =
        near.stream().filter(one -> one.head().isUnverified() && isWithin(one)).toList();
    List<BankPayment> own =
        replaced.stream().flatMap(one -> one.lines().stream()).distinct().toList();
    Pairing pairs = new Pairing(lines).resuming(resumed);
    pairs.withLines(own);
    // A line that an overlapping statement had first is recorded only there.
    near.stream()
        .filter(one -> !one.head().adjoins(head) && (suspect.contains(one) || overlap.meets(one)))
        .forEach(one -> pairs.withLines(one.lines()));
    // The payer and the dates may have been read differently then.
    pairs.pass(own, PaymentIndex::references, (one, line) -> true);
    pairs.pass(own, PaymentIndex::amount, (one, line) -> true);
    boolean isSame = replaced.stream().anyMatch(one -> one.head().hasSameBalances(head));
    boolean isAllBooked =
        pairs.paired() == lines.size()
            && own.stream().allMatch(one -> pairs.isTaken(one) && one.unsplit() == 0);
    if (isSame && resumed.isEmpty() && isAllBooked) {
      return StatementPlan.REPEAT;
    }
    return pairs.plan(
        line -> isSame || isOfSuspectDay(line) ? Verdict.MISSED : Verdict.NEW, replaced, resumed);
  }

  /** A value date may lie before the day of the booking. */
  private boolean isOfSuspectDay(Report line) {
    return suspect.stream()
        .map(Statement::head)
        .anyMatch(
            one ->
                line.day() <= one.closed().toEpochDay()
                    && (line.bookingDay() == Report.UNDATED
                        || line.day() >= one.opened().toEpochDay()));
  }
}

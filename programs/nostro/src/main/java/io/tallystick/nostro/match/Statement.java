package io.tallystick.nostro.match;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A loaded statement. Until its last line is booked it counts as a shorter statement that closes
 * after the lines so far, so an interrupted load is an overlap like any other.
 */
public final class Statement {
  private final int number;
  private final StatementHead head;
  private List<Statement> replaces;
  private final long recordedNs;
  private final List<BankPayment> lines = new ArrayList<>();
  private final List<BankPayment> gapBookings = new ArrayList<>();

  /** Shared by all payments that only this statement has, to save memory. */
  private final List<Statement> alone = List.of(this);

  private int firstDay = Integer.MAX_VALUE;
  private int lastDay = Integer.MIN_VALUE;
  private long sum;
  private boolean isReplaced;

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

  public StatementHead head() {
    return head;
  }

  public long recordedNs() {
    return recordedNs;
  }

  public List<BankPayment> lines() {
    return Collections.unmodifiableList(lines);
  }

  List<Statement> alone() {
    return alone;
  }

  public void add(BankPayment line) {
    lines.add(line);
    sum += line.amount();
    firstDay = Math.min(firstDay, line.first().day());
    lastDay = Math.max(lastDay, line.first().day());
    line.stateIn(this);
    replaceIfWhole();
  }

  /** Whether the days of its lines reach into a range of days since 1970. */
  boolean mayHaveDay(int from, int to) {
    return firstDay <= to && from <= lastDay;
  }

  void replaceIfWhole() {
    if (lines.size() == head.count()) {
      for (Statement earlier : replaces) {
        earlier.isReplaced = true;
        earlier.lines.forEach(line -> line.removeFrom(earlier));
        gapBookings.addAll(earlier.gapBookings);
        earlier.gapBookings.clear();
      }
    }
  }

  List<Statement> replaces() {
    return replaces;
  }

  /** The latest day of its lines, in days since 1970. */
  int lastDay() {
    return lastDay;
  }

  void forget(Set<Statement> dropped) {
    replaces = replaces.stream().filter(one -> !dropped.contains(one)).toList();
  }

  boolean isReplaced() {
    return isReplaced;
  }

  /** Operators' bookings for a gap before this statement. */
  public List<BankPayment> gapBookings() {
    return Collections.unmodifiableList(gapBookings);
  }

  public void addGapBooking(BankPayment booking) {
    gapBookings.add(booking);
  }

  /** Whether all its lines and their details are booked. */
  public boolean isComplete() {
    return head.isUnverified()
        || (lines.size() == head.count()
            && (lines.isEmpty() || lines.get(lines.size() - 1).unsplit() == 0));
  }

  /** The balance after the lines that are booked. */
  public long closing() {
    return head.isUnverified() ? head.closing() : head.opening() + sum;
  }

  /** Whether its lines lead from the opening to the closing balance. */
  boolean addsUp() {
    return head.opening() + sum == closing();
  }

  /** The balance before each line, and after the last. */
  long[] balances() {
    return balances(head.opening(), lines.stream().mapToLong(BankPayment::amount));
  }

  static long[] balances(long opening, LongStream amounts) {
    long[] balances = LongStream.concat(LongStream.of(opening), amounts).toArray();
    for (int at = 1; at < balances.length; at++) {
      balances[at] += balances[at - 1];
    }
    return balances;
  }
}

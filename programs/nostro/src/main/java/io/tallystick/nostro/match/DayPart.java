package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The lines that one statement has of one booking day. Balances are in minor units. */
public final class DayPart {
  static final Comparator<DayPart> ORDER =
      Comparator.comparing(DayPart::statement, Statement.ORDER);

  private final Statement statement;
  private final List<StoredLine> lines;
  private final long[] balances;
  private final boolean beginsDay;
  private final boolean endsDay;

  /**
   * @param beginsDay whether the statement also has an earlier day
   * @param endsDay whether it also has a later day
   */
  DayPart(
      Statement statement,
      List<StoredLine> lines,
      long opening,
      boolean beginsDay,
      boolean endsDay) {
    this.statement = statement;
    this.lines = lines;
    this.beginsDay = beginsDay;
    this.endsDay = endsDay;
    this.balances = new long[lines.size() + 1];
    balances[0] = opening;
    for (int at = 0; at < lines.size(); at++) {
      balances[at + 1] = balances[at] + lines.get(at).amount();
    }
  }

  public Statement statement() {
    return statement;
  }

  StatementSequence sequence() {
    return statement.sequence();
  }

  ReportFormat format() {
    return statement.format();
  }

  public List<StoredLine> lines() {
    return lines;
  }

  int size() {
    return lines.size();
  }

  public long opening() {
    return balances[0];
  }

  public long closing() {
    return endsDay ? balances[lines.size()] : statement.closing();
  }

  public long credits() {
    return lines.stream().mapToLong(line -> Math.max(0, line.amount())).sum();
  }

  /** The balance after so many lines. */
  long balance(int count) {
    return balances[count];
  }

  /** The positions of the lines before which the account has a balance. */
  IntStream positionsOf(long balance) {
    return IntStream.range(0, size()).filter(at -> balances[at] == balance);
  }

  /** Whether one of its lines leads to a balance. */
  boolean reaches(long balance) {
    return Arrays.stream(balances).skip(1).anyMatch(one -> one == balance);
  }

  boolean beginsDay() {
    return beginsDay;
  }

  boolean endsDay() {
    return endsDay;
  }

  boolean isWholeDay() {
    return beginsDay && endsDay;
  }
}

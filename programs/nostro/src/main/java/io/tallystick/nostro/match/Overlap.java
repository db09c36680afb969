package io.tallystick.nostro.match;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the lines that a new statement shares with a loaded one. Equal amounts on one day prove
 * nothing by themselves: the running balances of both statements must meet as well.
 */
final class Overlap {
  /** Bounds the search where a balance recurs, as when one amount goes in and out all day. */
  private static final int STARTS_MAX = 16;

  private final StatementHead head;
  private final List<Report> lines;
  private final long[] balances;
  private final Set<Long> passed;

  Overlap(StatementHead head, List<Report> lines) {
    this.head = head;
    this.lines = lines;
    this.balances = Statement.balances(head.opening(), lines.stream().mapToLong(Report::amount));
    this.passed = Arrays.stream(balances).boxed().collect(Collectors.toSet());
  }

  /** Whether the new statement has this balance at any point. */
  boolean passes(long balance) {
    return passed.contains(balance);
  }

  /** Whether one statement opens with a balance that the other has before one of its lines. */
  boolean meets(Statement other) {
    return passes(other.head().opening()) || !starts(other.balances(), head.opening()).isEmpty();
  }

  /** The other statement's lines that the new one repeats; empty if they do not overlap. */
  List<BankPayment> with(Statement other) {
    List<BankPayment> known = other.lines();
    for (int start : starts(other.balances(), head.opening())) {
      int length = Math.min(known.size() - start, lines.size());
      if (areSame(lines.subList(0, length), known.subList(start, start + length))) {
        return known.subList(start, start + length);
      }
    }
    for (int start : starts(balances, other.head().opening())) {
      int length = Math.min(lines.size() - start, known.size());
      if (areSame(lines.subList(start, start + length), known.subList(0, length))) {
        return known.subList(0, length);
      }
    }
    return inAnyOrder(other);
  }

  /** Formats may order the lines of a day differently. */
  private List<BankPayment> inAnyOrder(Statement other) {
    List<BankPayment> common = pairs(other).partners();
    long sum = common.stream().mapToLong(BankPayment::amount).sum();
    boolean sharesBalance =
        head.opening() == other.head().opening() || head.closing() == other.closing();
    boolean isWithin =
        common.size() == lines.size() && (sharesBalance || other.head().spans(head.closed()));
    boolean isAround =
        common.size() == other.lines().size()
            && (sharesBalance || head.spans(other.head().closed()));

    boolean follows =
        other.closing() - sum == head.opening() && !head.closed().isBefore(other.head().closed());
    boolean precedes =
        head.closing() - sum == other.head().opening()
            && !other.head().closed().isBefore(head.closed());
    // With a sum of 0 the balances would meet without any common line.
    return isWithin || isAround || (sum != 0 && (follows || precedes)) ? common : List.of();
  }

  /** All lines that agree with one of the other statement in amount, day and payer. */
  Pairing pairs(Statement other) {
    return new Pairing(lines).withLines(other.lines());
  }

  private static boolean areSame(List<Report> lines, List<BankPayment> known) {
    return lines.stream().mapToLong(Report::amount).sum()
            == known.stream().mapToLong(BankPayment::amount).sum()
        && new Pairing(lines).withLines(known).paired() == lines.size();
  }

  /** Positions of the lines before which the balance is the given one. */
  private static List<Integer> starts(long[] balances, long balance) {
    List<Integer> all =
        IntStream.range(0, balances.length - 1)
            .filter(at -> balances[at] == balance)
            .boxed()
            .toList();
    return all.size() <= 2 * STARTS_MAX
        ? all
        : Stream.concat(all.stream().limit(STARTS_MAX), all.stream().skip(all.size() - STARTS_MAX))
            .toList();
  }
}

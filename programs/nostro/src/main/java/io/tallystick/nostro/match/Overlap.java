package io.tallystick.nostro.match;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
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

  /** Equally many new and loaded lines that begin at the same balance. */
  private record Alignment(List<Report> lines, List<BankPayment> known) {
    /** Empty if an amount, a day or a payer differs. */
    Optional<Pairing> samePayments() {
      if (lines.stream().mapToLong(Report::amount).sum()
          != known.stream().mapToLong(BankPayment::amount).sum()) {
        return Optional.empty();
      }
      Pairing pairs = new Pairing(lines).withLines(known);
      return pairs.paired() == lines.size() ? Optional.of(pairs) : Optional.empty();
    }
  }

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
    return passes(other.head().opening()) || !positions(other.balances(), head.opening()).isEmpty();
  }

  /**
   * The other statement's lines that the new one repeats; empty if they do not overlap. Where a
   * balance recurs, they may fit in several places, and the bank's references choose among those.
   * If they differ in all, the longest fit counts.
   */
  List<BankPayment> with(Statement other) {
    List<BankPayment> longest = List.of();
    for (Alignment alignment : alignments(other)) {
      Optional<Pairing> pairs = alignment.samePayments();
      if (pairs.isPresent() && !pairs.get().anyPair(BankPayment::differsInBankReference)) {
        return alignment.known();
      }
      if (pairs.isPresent() && alignment.known().size() > longest.size()) {
        longest = alignment.known();
      }
    }
    return longest.isEmpty() ? inAnyOrder(other) : longest;
  }

  private List<Alignment> alignments(Statement other) {
    List<BankPayment> known = other.lines();
    List<Alignment> all = new ArrayList<>();
    IntPredicate isOurFirst =
        at -> !lines.isEmpty() && known.get(at).isStatedWithBankReference(lines.get(0));
    for (int start : starts(other.balances(), head.opening(), isOurFirst)) {
      int length = Math.min(known.size() - start, lines.size());
      all.add(new Alignment(lines.subList(0, length), known.subList(start, start + length)));
    }
    IntPredicate isTheirFirst =
        at -> !known.isEmpty() && known.get(0).isStatedWithBankReference(lines.get(at));
    for (int start : starts(balances, other.head().opening(), isTheirFirst)) {
      int length = Math.min(lines.size() - start, known.size());
      all.add(new Alignment(lines.subList(start, start + length), known.subList(0, length)));
    }
    return all;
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

  /** Positions of the lines before which the balance is the given one. */
  private static List<Integer> positions(long[] balances, long balance) {
    return IntStream.range(0, balances.length - 1)
        .filter(at -> balances[at] == balance)
        .boxed()
        .toList();
  }

  /** The positions to try: the first, the last, and those whose line has the right reference. */
  private static List<Integer> starts(long[] balances, long balance, IntPredicate hasReference) {
    List<Integer> all = positions(balances, balance);
    return Stream.of(
            all.stream(),
            all.stream().skip(Math.max(0, all.size() - STARTS_MAX)),
            all.stream().filter(hasReference::test))
        .flatMap(some -> some.limit(STARTS_MAX))
        .distinct()
        .toList();
  }
}

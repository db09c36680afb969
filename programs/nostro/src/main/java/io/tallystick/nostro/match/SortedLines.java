package io.tallystick.nostro.match;

import io.tallystick.nostro.match.FitRule.Fit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The overlaps that two statements' balances allow in any order of their lines, since a bank may
 * sort each statement. {@code common} always pairs all their equal lines.
 */
final class SortedLines {
  /** Bounds a search. Beyond it, every total between the lowest and the highest is possible. */
  private static final int SUMS_MAX = 4_096;

  private SortedLines() {}

  /** A quick test that has false positives. */
  static boolean mayContain(DayPart outer, DayPart inner, Fit common) {
    long before = inner.opening() - outer.opening();
    long after = outer.closing() - inner.closing();
    long otherCredits = outer.credits() - inner.credits();
    return common.size() == inner.size()
        && (!inner.beginsDay() || before == 0)
        && (!inner.endsDay() || after == 0)
        && (!inner.isWholeDay() || inner.size() == outer.size())
        && before <= otherCredits
        && after <= otherCredits;
  }

  /** Whether they may share lines beyond those of a fit. */
  static boolean mayShareMore(DayPart one, DayPart other, Fit common, Fit fit) {
    List<StoredLine> further = without(common.pairs().keySet(), fit.pairs().keySet());
    return mayLieInside(one, other, common)
        || mayLieInside(other, one, common)
        || mayOverlap(one, other, fit, further)
        || mayOverlap(other, one, fit, further);
  }

  private static boolean mayLieInside(DayPart inner, DayPart outer, Fit common) {
    long before = inner.opening() - outer.opening();
    return mayContain(outer, inner, common)
        && (before == 0 || mayAddUpTo(without(outer.lines(), inner.lines()), before));
  }

  private static boolean mayOverlap(
      DayPart first, DayPart second, Fit fit, List<StoredLine> further) {
    return !first.endsDay()
        && !second.beginsDay()
        && mayAddUpTo(further, first.closing() - second.opening() - fit.sum());
  }

  private static List<StoredLine> without(Collection<StoredLine> all, Collection<StoredLine> some) {
    return LinePairs.of(List.copyOf(all), List.copyOf(some)).surplus();
  }

  /** False only if no selection of one or more lines has the total, in minor units. */
  private static boolean mayAddUpTo(List<StoredLine> lines, long total) {
    long credits = lines.stream().mapToLong(line -> Math.max(0, line.amount())).sum();
    long debits = lines.stream().mapToLong(line -> Math.min(0, line.amount())).sum();
    if (total > credits || total < debits || (total == 0 && (credits == 0 || debits == 0))) {
      return false;
    }
    Set<Long> sums = new HashSet<>();
    for (StoredLine line : lines) {
      sums.addAll(sums.stream().map(sum -> sum + line.amount()).toList());
      sums.add(line.amount());
      if (sums.contains(total) || sums.size() > SUMS_MAX) {
        return true;
      }
    }
    return false;
  }
}

package io.tallystick.nostro.match;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The totals that a selection of lines can have, in minor units. */
final class LineSums {
  /** Bounds the search. Beyond it, every total between the lowest and the highest is possible. */
  private static final int SUMS_MAX = 4_096;

  private LineSums() {}

  /** False only if no selection of one or more lines has the total. */
  static boolean mayAddUpTo(List<StoredLine> lines, long total) {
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

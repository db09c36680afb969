package io.tallystick.account.policy;

import io.tallystick.account.policy.WindowUse.Debits;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.ledger.state.GuardTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Combines the ledger's information about an account's debits at a claim: the newest ones
 * individually, and daily sums of older ones. A sum counts as if all its debits were made at the
 * latest possible time.
 */
public final class KnownUse {
  private KnownUse() {}

  /**
   * Previous debits, oldest first.
   *
   * @param days the ledger's sums
   * @param newestFirst the newest debits, individually
   * @param readFrom time from which these are complete
   */
  public static List<Debits> of(List<GuardView.Day> days, List<Debits> newestFirst, long readFrom) {
    List<Debits> all = new ArrayList<>();
    for (GuardView.Day day : days) {
      long dayEnd = (day.day() + 1) * GuardTable.NANOS_PER_DAY - 1;
      long amount = day.amount();
      long count = day.count();
      for (Debits read : newestFirst) {
        if (read.timestamp() / GuardTable.NANOS_PER_DAY == day.day()) {
          // A sum at its maximum does not show how much remains.
          amount = amount == Long.MAX_VALUE ? amount : Math.max(0, amount - read.amount());
          count -= read.count();
        }
      }
      boolean allRead = day.day() * GuardTable.NANOS_PER_DAY >= readFrom;
      if (!allRead && count > 0) {
        all.add(new Debits(Math.min(dayEnd, readFrom), amount, count));
      }
    }
    List<Debits> oldestFirst = new ArrayList<>(newestFirst);
    Collections.reverse(oldestFirst);
    all.addAll(oldestFirst);
    return all;
  }
}

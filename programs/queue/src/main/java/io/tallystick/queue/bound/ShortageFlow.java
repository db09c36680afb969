package io.tallystick.queue.bound;

import io.tallystick.queue.payments.PaymentQueue;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Solves the relaxation in which payments may settle in part. If all settled, some banks would be
 * short and others have room. Holding back a part of a payment moves a shortage from the payer to
 * the payee, at the cost of that part. The cheapest way to bring all shortages to banks with room
 * is a flow of least cost, found by raising multipliers step by step.
 */
public final class ShortageFlow {
  /** End of a bank's list of arcs. */
  private static final int NO_ARC = -1;

  /** Level of a bank without a path to headroom; not adjacent to any other level. */
  private static final int UNREACHED = -2;

  private final int banks;

  /** Arcs in pairs: 2k from payer to payee, 2k+1 back. */
  private final int[] heads;

  private final long[] room;
  private final int[] next;
  private final int[] first;

  /** Shortage of each bank, or its headroom if negative. */
  private final long[] shortages;

  private final int[] multipliers;
  private final int[] levels;
  private final int[] current;

  private ShortageFlow(PaymentQueue queue, long[] balances, IntPredicate isOpen) {
    banks = queue.banks();
    Map<Long, Long> between = new HashMap<>();
    shortages = Arrays.stream(balances).map(balance -> -balance).toArray();
    for (int payment = 0; payment < queue.size(); payment++) {
      if (!isOpen.test(payment)) {
        continue;
      }
      int payer = queue.payer(payment);
      int payee = queue.payee(payment);
      long amount = queue.amount(payment);
      between.merge((long) payer << Integer.SIZE | payee, amount, Long::sum);
      shortages[payer] += amount;
      shortages[payee] -= amount;
    }
    heads = new int[2 * between.size()];
    room = new long[heads.length];
    next = new int[heads.length];
    first = new int[banks];
    Arrays.fill(first, NO_ARC);
    int arc = 0;
    for (Map.Entry<Long, Long> entry : between.entrySet()) {
      int payer = (int) (entry.getKey() >> Integer.SIZE);
      int payee = entry.getKey().intValue();
      room[arc] = entry.getValue();
      link(arc++, payer, payee);
      link(arc++, payee, payer);
    }
    multipliers = new int[banks];
    levels = new int[banks];
    current = new int[banks];
  }

  private void link(int arc, int from, int to) {
    heads[arc] = to;
    next[arc] = first[from];
    first[from] = arc;
  }

  /** Computes the multipliers of the relaxation. */
  public static ShortageFlow solve(PaymentQueue queue) {
    return solve(queue, queue.balances(), payment -> true);
  }

  /**
   * Solves the relaxation of a part of the queue; see {@link #holds}.
   *
   * @param balances of each bank in minor units, possibly negative
   * @param isOpen selects the payments of the part
   */
  public static ShortageFlow solve(PaymentQueue queue, long[] balances, IntPredicate isOpen) {
    ShortageFlow flow = new ShortageFlow(queue, balances, isOpen);
    boolean canMove = true;
    while (canMove && flow.hasShortage()) {
      if (flow.findLevels()) {
        flow.moveShortages();
      } else {
        canMove = flow.raise();
      }
    }
    return flow;
  }

  /**
   * Whether no bank is short. A bank with a balance below zero may stay short whatever else waits;
   * the multipliers are then those of the last step.
   */
  public boolean holds() {
    return !hasShortage();
  }

  /** Money that settles from one bank to each other in the relaxation, in minor units. */
  public long[] settledFrom(int payer) {
    long[] settled = new long[banks];
    for (int arc = first[payer]; arc != NO_ARC; arc = next[arc]) {
      if ((arc & 1) == 0) {
        settled[heads[arc]] = room[arc];
      }
    }
    return settled;
  }

  /** One whole number for each bank, 0 or more. */
  public int[] multipliers() {
    return multipliers.clone();
  }

  private boolean hasShortage() {
    return Arrays.stream(shortages).anyMatch(shortage -> shortage > 0);
  }

  /** Whether a shortage can move along the arc at the present multipliers. */
  private boolean isOpen(int from, int arc) {
    int cost = (arc & 1) == 0 ? 1 : -1;
    return room[arc] > 0 && cost - multipliers[from] + multipliers[heads[arc]] == 0;
  }

  /** Distances to the nearest bank with room; returns whether any shortage can get there. */
  private boolean findLevels() {
    Arrays.fill(levels, UNREACHED);
    ArrayDeque<Integer> reached = new ArrayDeque<>();
    for (int bank = 0; bank < banks; bank++) {
      if (shortages[bank] < 0 && multipliers[bank] == 0) {
        levels[bank] = 0;
        reached.add(bank);
      }
    }
    boolean shortageReached = false;
    while (!reached.isEmpty()) {
      int bank = reached.remove();
      shortageReached |= shortages[bank] > 0;
      for (int arc = first[bank]; arc != NO_ARC; arc = next[arc]) {
        int from = heads[arc];
        if (levels[from] == UNREACHED && isOpen(from, arc ^ 1)) {
          levels[from] = levels[bank] + 1;
          reached.add(from);
        }
      }
    }
    return shortageReached;
  }

  /**
   * Makes liquidity dearer for all banks whose shortages cannot move on. Returns false where no way
   * can open any more: a way has fewer arcs than there are banks, and each costs 1 at most.
   */
  private boolean raise() {
    boolean canOpen = true;
    for (int bank = 0; bank < banks; bank++) {
      if (levels[bank] == UNREACHED) {
        multipliers[bank]++;
        canOpen &= shortages[bank] <= 0 || multipliers[bank] <= banks;
      }
    }
    return canOpen;
  }

  /** Moves shortages down the levels until every way is blocked. */
  private void moveShortages() {
    System.arraycopy(first, 0, current, 0, banks);
    int[] path = new int[banks];
    for (int bank = 0; bank < banks; bank++) {
      while (shortages[bank] > 0 && levels[bank] > 0) {
        int length = findPath(bank, path);
        if (length == 0) {
          break;
        }
        movePath(bank, path, length);
      }
    }
  }

  /** Descends to a bank with headroom; returns the number of arcs, 0 if no path is left. */
  private int findPath(int start, int[] path) {
    int length = 0;
    int at = start;
    while (levels[at] != 0 || shortages[at] >= 0) {
      int arc = current[at];
      while (arc != NO_ARC && !(levels[heads[arc]] == levels[at] - 1 && isOpen(at, arc))) {
        arc = next[arc];
      }
      current[at] = arc;
      if (arc != NO_ARC) {
        path[length++] = arc;
        at = heads[arc];
      } else if (length == 0) {
        return 0;
      } else {
        // A dead end, excluded from now on.
        at = heads[path[--length] ^ 1];
        current[at] = next[current[at]];
      }
    }
    return length;
  }

  private void movePath(int start, int[] path, int length) {
    int end = heads[path[length - 1]];
    long amount = Math.min(shortages[start], -shortages[end]);
    for (int i = 0; i < length; i++) {
      amount = Math.min(amount, room[path[i]]);
    }
    for (int i = 0; i < length; i++) {
      room[path[i]] -= amount;
      room[path[i] ^ 1] += amount;
    }
    shortages[start] -= amount;
    shortages[end] += amount;
  }
}

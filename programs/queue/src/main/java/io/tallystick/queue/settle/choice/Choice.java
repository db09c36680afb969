package io.tallystick.queue.settle.choice;

import io.tallystick.queue.method.Multilateral;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.settle.payment.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Selects payments that settle together. A payment may overtake its payer's normal ones, but never
 * an urgent or high one.
 *
 * <p>Two methods alternate until neither finds more. The first keeps each bank's order and finds
 * the maximum under that rule. The second selects freely among unblocked payments: a bank's next
 * urgent or high payment, or all its normal ones if it has none.
 */
public final class Choice {
  private final Solver solver;

  public Choice(Solver solver) {
    this.solver = solver;
  }

  /**
   * Selects payments.
   *
   * @param due payments of one currency that may settle now, in settlement order
   * @param balances available balances by bank, in minor units; missing banks have 0
   * @return the selected payments, in the same order
   */
  public List<Entry> choose(List<Entry> due, Map<String, Long> balances) {
    Map<String, Long> left = new HashMap<>(balances);
    Set<Entry> chosen = new HashSet<>();
    List<Entry> rest = due;
    boolean more = true;
    while (more) {
      // Normal payments alone are left to the second method, which settles more of them.
      List<Entry> inOrder = hasFirm(rest) ? find(rest, left, Multilateral::settle) : List.of();
      List<Entry> first = hasFirm(inOrder) ? inOrder : List.of();
      first.forEach(entry -> entry.bookIn(left));
      rest = without(rest, first);
      List<Entry> free = find(unblocked(rest), left, solver);
      free.forEach(entry -> entry.bookIn(left));
      rest = without(rest, free);
      chosen.addAll(first);
      chosen.addAll(free);
      // Another round can only help if an urgent or high payment has settled and unblocked others.
      more = hasFirm(first) || hasFirm(free);
    }
    return due.stream().filter(chosen::contains).toList();
  }

  /** Whether any of them must not be overtaken. */
  private static boolean hasFirm(List<Entry> entries) {
    return entries.stream().anyMatch(entry -> !entry.priority().mayBePassed());
  }

  /** The payments selected by one method. */
  private static List<Entry> find(List<Entry> due, Map<String, Long> balances, Solver method) {
    if (due.isEmpty()) {
      return List.of();
    }
    Selection selection = method.settle(Queues.of(due, balances)).check();
    return IntStream.range(0, due.size()).filter(selection::has).mapToObj(due::get).toList();
  }

  /** The rest of a queue, in its order. */
  public static List<Entry> without(List<Entry> due, Collection<Entry> settled) {
    Set<Entry> removed = new HashSet<>(settled);
    return due.stream().filter(entry -> !removed.contains(entry)).toList();
  }

  /** Payments not blocked by an urgent or high payment of their payer. */
  public static List<Entry> unblocked(List<Entry> due) {
    Set<String> blocked = new HashSet<>();
    List<Entry> free = new ArrayList<>();
    for (Entry entry : due) {
      String payer = entry.payer();
      if (!blocked.contains(payer)) {
        free.add(entry);
        if (!entry.priority().mayBePassed()) {
          blocked.add(payer);
        }
      }
    }
    return free;
  }

  /**
   * Payments between two banks that can settle on their own: only payments between the same two
   * banks may block them.
   */
  public static List<Entry> between(List<Entry> due, String one, String other) {
    Set<String> pair = Set.of(one, other);
    Set<String> blocked = new HashSet<>();
    List<Entry> own = new ArrayList<>();
    for (Entry entry : due) {
      String payer = entry.payer();
      if (!pair.contains(payer) || blocked.contains(payer)) {
        continue;
      }
      if (pair.contains(entry.payment().payee())) {
        own.add(entry);
      } else if (!entry.priority().mayBePassed()) {
        blocked.add(payer);
      }
    }
    return own;
  }
}

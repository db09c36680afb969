package io.tallystick.queue.settle.choice;

import io.tallystick.queue.method.Fifo;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.settle.payment.Entry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Splits a selection that is too large for one chain. */
public final class Parts {
  /** Whether this many payments and payers fit into one chain. */
  public interface Room {
    boolean fits(int payments, int payers);
  }

  private final Choice quick = new Choice(queue -> Fifo.settle(queue, Order.FREE));
  private final Choice thorough;
  private final Room room;

  /**
   * Splits selections into parts.
   *
   * @param thorough the fallback if the quick selection finds nothing
   */
  public Parts(Choice thorough, Room room) {
    this.thorough = thorough;
    this.room = room;
  }

  /**
   * The next part: payments that can settle without the others, given current balances. Empty if no
   * part that fits can settle.
   *
   * @param chosen payments that settle together, in order
   */
  public List<Entry> next(List<Entry> chosen, Map<String, Long> balances) {
    List<Entry> first = chosen.subList(0, fitting(chosen));
    if (first.size() == chosen.size()) {
      return chosen;
    }
    List<Entry> part = quick.choose(first, balances);
    return part.isEmpty() ? thorough.choose(first, balances) : part;
  }

  /** Number of leading payments that fit into one chain. */
  private int fitting(List<Entry> chosen) {
    Set<String> payers = new HashSet<>();
    int count = 0;
    for (Entry entry : chosen) {
      payers.add(entry.payer());
      if (!room.fits(count + 1, payers.size())) {
        return count;
      }
      count++;
    }
    return count;
  }
}

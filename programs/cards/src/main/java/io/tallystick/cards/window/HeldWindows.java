package io.tallystick.cards.window;

import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.window.OpenWindows.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds held windows whose members are still short. A round reads each member's balances once,
 * however many windows are held. Not thread-safe.
 */
final class HeldWindows {
  private final WindowReads reads;

  /** Nets do not change once they are recorded. */
  private final Map<Key, Nets> nets = new HashMap<>();

  /** Funds in this round, by currency and member. */
  private final Map<String, Map<String, Funds>> funds = new HashMap<>();

  HeldWindows(WindowReads reads) {
    this.reads = reads;
  }

  /**
   * Forgets balances, and the nets of windows that have ended.
   *
   * @param open all open windows
   */
  void beginRound(Set<Key> open) {
    nets.keySet().retainAll(open);
    funds.clear();
  }

  /** A settlement or an operator has moved funds in this currency. */
  void fundsMoved(String currency) {
    funds.remove(currency);
  }

  /** Whether a window is held and a member is still short. */
  boolean isShort(StateChange state) {
    if (state.state() != WindowState.HELD) {
      return false;
    }
    Nets owed =
        nets.computeIfAbsent(Key.of(state), key -> reads.nets(key.window(), key.currency()));
    return !Shortfall.unpaid(state, owed, funds(owed, state.currency())).isEmpty();
  }

  private Map<String, Funds> funds(Nets owed, String currency) {
    Map<String, Funds> known = funds.computeIfAbsent(currency, one -> new HashMap<>());
    Set<String> unread = new TreeSet<>(owed.byMember().keySet());
    unread.add(MemberName.NETWORK);
    unread.removeAll(known.keySet());
    if (!unread.isEmpty()) {
      known.putAll(reads.funds(unread, currency));
    }
    return known;
  }
}

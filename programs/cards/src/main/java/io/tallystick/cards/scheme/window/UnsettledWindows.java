package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The netted windows whose nets have yet to settle, by currency. A carried window stays among them
 * until the window into which it was carried has settled.
 */
public final class UnsettledWindows implements Projection.State {
  /** The oldest windows first. */
  private final SortedMap<Key, Latest> windows = new TreeMap<>();

  /** By currency, the latest window that is netted. */
  private final Map<String, Integer> netted = new TreeMap<>();

  private int closed;

  /** One currency of a window. */
  public record Key(int window, String currency) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingInt(Key::window).thenComparing(Key::currency);

    public static Key of(StateChange state) {
      return new Key(state.window(), state.currency());
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * The latest state of one currency of a window.
   *
   * @param settlesWith its own number, or that of the window that was open when it was carried
   * @param isHeld whether it is held, or was when it was carried
   */
  public record Latest(StateChange state, int settlesWith, boolean isHeld) {
    boolean isCarried() {
      return state.state() == WindowState.CARRIED;
    }

    boolean isCarriedInto(Key other) {
      return isCarried() && other.equals(new Key(settlesWith, state.currency()));
    }
  }

  /** Reads nothing yet. */
  public static Projection<UnsettledWindows> of(Ledger ledger) {
    Feed feed = Feed.ofCodes(Code.MARK, Code.WINDOW_STATE);
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "unsettled-windows-2",
            feed,
            UnsettledWindows::new,
            KryoFormat.of(UnsettledWindows.class)));
  }

  @Override
  public void apply(Settled row) {
    if (row.code() == Code.MARK) {
      closed = (int) row.data().data64();
      return;
    }
    StateChange state = StateChange.of(row);
    Key key = Key.of(state);
    netted.merge(state.currency(), state.window(), Math::max);
    switch (state.state()) {
      case NETTED, FUNDING, HELD ->
          windows.put(key, new Latest(state, state.window(), state.state() == WindowState.HELD));
      case CARRIED -> windows.put(key, new Latest(state, closed + 1, windows.get(key).isHeld()));
      case SETTLED -> settle(key);
    }
  }

  private void settle(Key window) {
    Deque<Key> settled = new ArrayDeque<>(List.of(window));
    while (!settled.isEmpty()) {
      Key key = settled.pop();
      windows.remove(key);
      carriedInto(key).forEach(carried -> settled.push(Key.of(carried.state())));
    }
  }

  /** The oldest first. Leaves out the carried ones whose nets are part of a later window's. */
  public List<Latest> owing() {
    return windows.values().stream()
        .filter(one -> !one.isCarried() || !isNetted(one.settlesWith(), one.state().currency()))
        .toList();
  }

  List<Latest> carriedInto(Key window) {
    return windows.headMap(window).values().stream()
        .filter(one -> one.isCarriedInto(window))
        .toList();
  }

  private boolean isNetted(int window, String currency) {
    return window <= netted.getOrDefault(currency, 0);
  }

  /** Whether the records of a window, which may be the open one, have yet to settle. */
  public boolean includes(int window, String currency) {
    return !isNetted(window, currency) || windows.containsKey(new Key(window, currency));
  }

  public int oldest(String currency) {
    return windows.keySet().stream()
        .filter(key -> key.currency().equals(currency))
        .map(Key::window)
        .findFirst()
        .orElse(netted.getOrDefault(currency, 0) + 1);
  }
}

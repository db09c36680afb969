package io.tallystick.cards.settlement.closing;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.OpenWindows.Window;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.UnsettledWindows.Key;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.closing.WindowDesk.Step;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Advances all open windows as time and funds allow, round by round. Each round reads only the
 * changes since the previous one, so its cost does not depend on the number of open windows. Not
 * thread-safe.
 */
public final class WindowRound {
  /** Maximum attempts at a refused settlement while members' funds are unchanged. */
  private static final int REFUSALS_MAX = 3;

  private final WindowReads reads;
  private final WindowClosing closing;
  private final WindowDesk desk;
  private final OpenWindows open;
  private final Map<Key, Refusal> refusals = new HashMap<>();

  /** Of the last round. */
  private final List<StateChange> held = new ArrayList<>();

  private final Set<Key> reportedHeld = new HashSet<>();
  private int seen;

  /**
   * Consecutive refusals although all members could pay.
   *
   * @param funds of the members at the latest one
   */
  private record Refusal(int count, Map<String, Funds> funds) {}

  public WindowRound(Ledger ledger, WindowClosing closing) {
    this.reads = new WindowReads(ledger);
    this.open = new OpenWindows(ledger, new Catalogue(ledger));
    this.closing = closing;
    this.desk = new WindowDesk(ledger);
  }

  /** Advances every open window by one step, if time and funds allow. Returns the changes. */
  public List<Step> advance(Instant now) {
    List<Step> changed = new ArrayList<>();
    advance(now, changed::add);
    return changed;
  }

  /**
   * The same.
   *
   * @param changed receives each change at once, since a round with many of them takes a while
   */
  public void advance(Instant now, Consumer<Step> changed) {
    int latest = reads.latestClosed();
    if (latest > seen) {
      closing.netEarlier();
      seen = latest;
    }
    // The oldest windows are funded first.
    List<Window> windows = open.read();
    Set<Key> keys = windows.stream().map(one -> Key.of(one.state())).collect(Collectors.toSet());
    refusals.keySet().retainAll(keys);
    reportedHeld.retainAll(keys);
    held.clear();
    // By currency, so that the balances are read once however many windows are held.
    Map<String, Map<String, Funds>> funds = new HashMap<>();
    for (Window window : windows) {
      StateChange state = window.state();
      String currency = state.currency();
      if (isDue(window, now, () -> funds.computeIfAbsent(currency, one -> funds(windows, one)))) {
        Step step = desk.advance(window);
        countRefusals(window, step);
        if (step.changed()) {
          funds.remove(currency);
          changed.accept(step);
        }
        state = step.state();
      }
      if (state.state() == WindowState.HELD) {
        held.add(state);
      }
    }
  }

  private boolean isDue(Window window, Instant now, Supplier<Map<String, Funds>> funds) {
    return switch (window.state().state()) {
      case NETTED -> true;
      case FUNDING -> window.isPastDeadline(now);
      case HELD ->
          Shortfall.unpaid(window.state(), window.nets(), funds.get()).isEmpty()
              && !isRefusedAgain(window);
      case SETTLED, CARRIED -> false;
    };
  }

  /** The held windows of the last round that no earlier call has returned, whoever held them. */
  public List<StateChange> newlyHeld() {
    return held.stream().filter(state -> reportedHeld.add(Key.of(state))).toList();
  }

  /** Each refusal uses up ids, so the number of attempts is limited. */
  private boolean isRefusedAgain(Window window) {
    Refusal refusal = refusals.get(Key.of(window.state()));
    return refusal != null
        && refusal.count() >= REFUSALS_MAX
        && refusal.funds().equals(reads.funds(window.nets(), window.state().currency()));
  }

  private void countRefusals(Window window, Step step) {
    Key key = Key.of(step.state());
    if (step.state().state() != WindowState.HELD || !step.shortfalls().isEmpty()) {
      refusals.remove(key);
      return;
    }
    Map<String, Funds> funds = reads.funds(window.nets(), key.currency());
    Refusal before = refusals.get(key);
    boolean isSame = before != null && before.funds().equals(funds);
    refusals.put(key, new Refusal(isSame ? before.count() + 1 : 1, funds));
  }

  /** Of the network, and of all members with a net in these windows. */
  private Map<String, Funds> funds(List<Window> windows, String currency) {
    Set<String> members = new TreeSet<>(Set.of(MemberName.NETWORK));
    windows.stream()
        .filter(window -> window.state().currency().equals(currency))
        .forEach(window -> members.addAll(window.nets().byMember().keySet()));
    return reads.funds(members, currency);
  }
}

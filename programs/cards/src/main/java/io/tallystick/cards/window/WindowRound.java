package io.tallystick.cards.window;

import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.SettlementDay;
import io.tallystick.cards.table.Tables;
import io.tallystick.cards.window.OpenWindows.Key;
import io.tallystick.cards.window.WindowDesk.Step;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
  private final Catalogue catalogue;

  /** The oldest windows are funded first. */
  private final OpenWindows open;

  /** Funding deadline; empty if the operator decides. */
  private final Map<Key, Optional<Instant>> fundingUntil = new HashMap<>();

  private final Map<Key, Refusal> refusals = new HashMap<>();

  private final HeldWindows held;
  private final Set<Key> reportedHeld = new HashSet<>();
  private int seen;
  private int tablesWindow;

  /** In force when {@link #tablesWindow} was closed. */
  private Tables tables;

  /**
   * Consecutive refusals although all members could pay.
   *
   * @param funds of the members at the latest one
   */
  private record Refusal(int count, Map<String, Funds> funds) {}

  public WindowRound(Ledger ledger, WindowClosing closing) {
    this.reads = new WindowReads(ledger);
    this.open = new OpenWindows(ledger, reads);
    this.closing = closing;
    this.desk = new WindowDesk(ledger);
    this.held = new HeldWindows(reads);
    this.catalogue = new Catalogue(ledger);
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
    open.update();
    forgetEnded();
    for (StateChange state : open.states()) {
      Instant until = fundingUntil(state);
      if (!NextStep.isWaitingForTime(state, until, now)
          && !held.isShort(state)
          && !isRefusedAgain(state)) {
        Step step = desk.advance(state, until, now);
        open.keep(step.state());
        countRefusals(step);
        if (step.changed()) {
          held.fundsMoved(state.currency());
          changed.accept(step);
        }
      }
    }
  }

  /** The held windows of the last round that no earlier call has returned, whoever held them. */
  public List<StateChange> newlyHeld() {
    return open.states().stream()
        .filter(state -> state.state() == WindowState.HELD && reportedHeld.add(Key.of(state)))
        .toList();
  }

  /** Each refusal uses up ids, so the number of attempts is limited. */
  private boolean isRefusedAgain(StateChange state) {
    Refusal refusal = refusals.get(Key.of(state));
    return refusal != null
        && refusal.count() >= REFUSALS_MAX
        && refusal.funds().equals(funds(state));
  }

  private void countRefusals(Step step) {
    Key key = Key.of(step.state());
    if (step.state().state() != WindowState.HELD || !step.shortfalls().isEmpty()) {
      refusals.remove(key);
      return;
    }
    Map<String, Funds> funds = funds(step.state());
    Refusal before = refusals.get(key);
    boolean isSame = before != null && before.funds().equals(funds);
    refusals.put(key, new Refusal(isSame ? before.count() + 1 : 1, funds));
  }

  private Map<String, Funds> funds(StateChange state) {
    return reads.funds(reads.nets(state.window(), state.currency()), state.currency());
  }

  private void forgetEnded() {
    Set<Key> keys = open.states().stream().map(Key::of).collect(Collectors.toSet());
    fundingUntil.keySet().retainAll(keys);
    refusals.keySet().retainAll(keys);
    reportedHeld.retainAll(keys);
    held.beginRound(keys);
  }

  private Instant fundingUntil(StateChange state) {
    return fundingUntil
        .computeIfAbsent(Key.of(state), key -> settlementDay(key).map(SettlementDay::fundingUntil))
        .orElse(null);
  }

  private Optional<SettlementDay> settlementDay(Key key) {
    Settled mark = reads.mark(key.window()).orElseThrow();
    if (tablesWindow != key.window()) {
      tables = catalogue.asOf(mark.timestampNs());
      tablesWindow = key.window();
    }
    return tables.settlementDay(key.currency(), mark.time());
  }
}

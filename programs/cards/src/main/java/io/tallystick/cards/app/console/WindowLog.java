package io.tallystick.cards.app.console;

import io.tallystick.base.Lazy;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.SettlementDay;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.FundingTotals;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Closed windows with their states. It keeps the {@link RecentRecords}, and reads older windows on
 * request. Not thread-safe.
 */
final class WindowLog {
  private final WindowReads reads;
  private final Catalogue catalogue;
  private final OpenWindows owing;
  private final Ledger ledger;
  private final KeptTransfers records;
  private final NavigableMap<Integer, Settled> marks = new TreeMap<>();
  private final NavigableMap<Integer, SortedMap<String, Window>> windows =
      new TreeMap<>(Comparator.reverseOrder());
  private long readToNs;

  /** A state, and when it was recorded. */
  record Step(StateChange change, Instant time) {}

  /** One currency of a closed window. Its nets and deadline never change, and are read once. */
  final class Window {
    private final List<Step> steps = new ArrayList<>();
    private final Lazy<Nets> nets = new Lazy<>(() -> reads.nets(number(), currency()));
    private final Lazy<Optional<Instant>> deadline = new Lazy<>(this::readDeadline);

    List<Step> steps() {
      return steps;
    }

    Step latest() {
      return steps.get(steps.size() - 1);
    }

    int number() {
      return latest().change().window();
    }

    String currency() {
      return latest().change().currency();
    }

    WindowState state() {
      return latest().change().state();
    }

    Instant closed() {
      return mark(number()).time();
    }

    Nets nets() {
      return nets.get();
    }

    /** When funding ends; empty if the operator decides. */
    Optional<Instant> deadline() {
      return deadline.get();
    }

    private Optional<Instant> readDeadline() {
      Tables tables = catalogue.asOf(mark(number()).timestampNs());
      return tables.settlementDay(currency(), closed()).map(SettlementDay::fundingUntil);
    }

    /** Members that are short now; empty unless funding has begun and has not ended. */
    List<Shortfall> shortfalls() {
      return state() == WindowState.FUNDING || state() == WindowState.HELD
          ? Shortfall.unpaid(latest().change(), nets(), reads.funds(nets(), currency()))
          : List.of();
    }
  }

  WindowLog(Ledger ledger) {
    this.reads = new WindowReads(ledger);
    this.catalogue = new Catalogue(ledger);
    this.owing = new OpenWindows(ledger, catalogue);
    this.ledger = ledger;
    this.records =
        new KeptTransfers(
            ledger,
            "recent-windows-1",
            Feed.ofCodes(Code.MARK, Code.WINDOW_STATE),
            RecentRecords::ofWindows);
  }

  void readTo(long newestNs) {
    List<Settled> added = records.between(readToNs + 1, newestNs);
    readToNs = Math.max(readToNs, newestNs);
    for (Settled record : added) {
      int number = RecentRecords.window(record);
      if (record.code() == Code.MARK) {
        marks.put(number, record);
      } else {
        add(record, windows.computeIfAbsent(number, any -> new TreeMap<>()));
      }
    }
    if (!added.isEmpty()) {
      Set<Integer> kept =
          RecentRecords.ofWindows(records.between(0, readToNs)).stream()
              .map(RecentRecords::window)
              .collect(Collectors.toSet());
      marks.keySet().retainAll(kept);
      windows.keySet().retainAll(kept);
    }
  }

  private void add(Settled state, SortedMap<String, Window> currencies) {
    StateChange change = StateChange.of(state);
    currencies
        .computeIfAbsent(change.currency(), any -> new Window())
        .steps
        .add(new Step(change, state.time()));
  }

  private Settled mark(int number) {
    return marks.containsKey(number) ? marks.get(number) : reads.mark(number).orElseThrow();
  }

  FundingTotals totals(String currency) {
    return owing.totals(currency);
  }

  WindowReads reads() {
    return reads;
  }

  /** The number of the window that is open. */
  int open() {
    return marks.isEmpty() ? 1 : marks.lastKey() + 1;
  }

  Instant began(int number) {
    return number > 1 ? mark(number - 1).time() : Instant.ofEpochSecond(0, reads.beganNs(1));
  }

  /** The recent and the unsettled ones, newest first. */
  List<Window> all() {
    return windows.values().stream().flatMap(one -> one.values().stream()).toList();
  }

  /** The currencies of a window of any age; empty until it is netted. */
  List<Window> of(int number) {
    if (marks.containsKey(number) || number < 1 || number >= open()) {
      return List.copyOf(windows.getOrDefault(number, Collections.emptySortedMap()).values());
    }
    SortedMap<String, Window> currencies = new TreeMap<>();
    ledger
        .find(
            Query.of(Code.WINDOW_STATE)
                .with(number)
                .between(mark(number).timestampNs(), Long.MAX_VALUE))
        .forEach(state -> add(state, currencies));
    return List.copyOf(currencies.values());
  }

  /** Those that have neither settled nor been carried, in the order in which they are funded. */
  List<Window> unsettled() {
    return all().stream()
        .filter(window -> !window.state().isLast())
        .sorted(Comparator.comparingInt(Window::number))
        .toList();
  }
}

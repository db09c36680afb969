package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Settled;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the window of a transfer. Caches the windows that it has found, so most lookups require no
 * request. Not thread-safe.
 */
public final class WindowClock {
  private final NumberedTransfers closes;

  /** By the time at which each began. */
  private final NavigableMap<Long, Span> known = new TreeMap<>();

  /** A window, and the time up to which it is known to last. */
  private record Span(int window, long toNs) {}

  public WindowClock(Ledger ledger) {
    Ids ids = new Ids();
    this.closes = new NumberedTransfers(ledger, window -> WindowClosed.id(window, ids));
  }

  /**
   * The window of a settled transfer, from 1. For several transfers, look up the latest first: the
   * others then require no request.
   */
  public int windowOf(long timestampNs) {
    Map.Entry<Long, Span> span = known.floorEntry(timestampNs);
    if (span != null && timestampNs <= span.getValue().toNs()) {
      return span.getValue().window();
    }
    int window = closes.lastAt(timestampNs).number() + 1;
    long fromNs = window == 1 ? 0 : closes.find(window - 1).orElseThrow().timestampNs();
    long toNs = closes.find(window).map(Settled::timestampNs).orElse(timestampNs);
    known.put(fromNs, new Span(window, toNs));
    return window;
  }
}

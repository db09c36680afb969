package io.tallystick.account.guard;

import io.tallystick.account.WaitingCursor;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** The requests of an account that ended last. Older ones remain only as events in the journal. */
final class PastRequests {
  /** Bounds the account's heap and its snapshots. A chain of three rows takes about 1 KiB. */
  static final int BYTES_MAX = 512 << 10;

  private final Deque<GuardEvent.Past> kept = new ArrayDeque<>();
  private int bytes;

  void add(GuardEvent.Past past) {
    kept.add(past);
    bytes += GuardEventBytes.write(past).length;
    while (bytes > BYTES_MAX) {
      bytes -= GuardEventBytes.write(kept.remove()).length;
    }
  }

  /** In the order in which they ended. */
  List<GuardEvent.Past> all() {
    return List.copyOf(kept);
  }

  /** Those that were opened before a position, newest first. */
  List<GuardEvent.Past> before(WaitingCursor position) {
    return kept.stream()
        .filter(past -> place(past).compareTo(position) < 0)
        .sorted(Comparator.comparing(PastRequests::place).reversed())
        .toList();
  }

  static WaitingCursor place(GuardEvent.Past past) {
    return GuardDocument.place(past.request());
  }
}

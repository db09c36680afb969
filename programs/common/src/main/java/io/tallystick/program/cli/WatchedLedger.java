package io.tallystick.program.cli;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Records whether a command has booked anything, for the report of a later failure. */
final class WatchedLedger extends ForwardingLedger {
  private final AtomicInteger unanswered = new AtomicInteger();
  private volatile boolean isChanged;
  private volatile boolean isRepeated;

  WatchedLedger(Ledger ledger) {
    super(ledger);
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    CompletableFuture<List<RowResult>> answer = super.submit(rows);
    unanswered.incrementAndGet();
    return answer.thenApply(
        results -> {
          take(results);
          unanswered.decrementAndGet();
          return results;
        });
  }

  private void take(List<RowResult> results) {
    if (!isChanged && results.stream().anyMatch(row -> row.isCreated() || row.isWaiting())) {
      isChanged = true;
    }
    if (!isRepeated && results.stream().anyMatch(RowResult::isSettled)) {
      isRepeated = true;
    }
  }

  /** Whether this run has booked a row or requested an approval, or may have. */
  boolean hasChanged() {
    return unanswered.get() > 0 || isChanged;
  }

  /** Whether {@link #hasChanged}, or an earlier run booked one of this run's rows. */
  boolean hasBooked() {
    return hasChanged() || isRepeated;
  }
}

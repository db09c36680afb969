package io.tallystick.cards.authorisation.routed;

import io.tallystick.program.ledger.Ledger;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs few searches at a time, since each scans a node's recent records on the threads that also
 * serve lookups. The newest goes first: in a long queue, the oldest would end after its deadline,
 * and be repeated. Thread-safe.
 */
final class Searches {
  private static final int RUNNING_MAX = 2;

  private final RouterHost host;

  /** Oldest first. Bounded by the acceptor's limit of unfinished messages. */
  private final Deque<Waiting> waiting = new ConcurrentLinkedDeque<>();

  private int running;

  private record Waiting(CompletableFuture<Void> turn, BooleanSupplier isAbandoned) {}

  Searches(RouterHost host) {
    this.host = host;
  }

  /** Cancels a search that is abandoned before its turn. */
  <T> CompletableFuture<T> run(Function<Ledger, T> query, BooleanSupplier isAbandoned) {
    return turn(isAbandoned)
        .thenCompose(any -> host.read(query).whenComplete((found, thrown) -> passTurn()));
  }

  private synchronized CompletableFuture<Void> turn(BooleanSupplier isAbandoned) {
    if (running < RUNNING_MAX) {
      running++;
      return CompletableFuture.completedFuture(null);
    }
    waiting.addLast(new Waiting(new CompletableFuture<>(), isAbandoned));
    return waiting.getLast().turn();
  }

  /** Messages go on in new tasks, outside the lock. */
  private synchronized void passTurn() {
    for (var all = waiting.iterator(); all.hasNext(); ) {
      Waiting one = all.next();
      if (one.isAbandoned().getAsBoolean()) {
        all.remove();
        host.after(Duration.ZERO, () -> one.turn().cancel(false));
      }
    }
    if (waiting.isEmpty()) {
      running--;
    } else {
      Waiting newest = waiting.removeLast();
      host.after(Duration.ZERO, () -> newest.turn().complete(null));
    }
  }
}

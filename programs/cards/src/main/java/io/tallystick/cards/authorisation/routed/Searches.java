package io.tallystick.cards.authorisation.routed;

import io.tallystick.program.ledger.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs few searches at a time, since each scans a node's recent records on the threads that also
 * serve lookups. The newest goes first: in a long queue, the oldest would end after its deadline,
 * and be repeated.
 *
 * <p>An acquirer may flush hundreds of advices at once, and each takes a search. So while searches
 * wait, each quick one adds a turn, and each slow one halves the turns. Thread-safe.
 */
final class Searches {
  private static final int TURNS_MIN = 2;

  /** Half of the acceptor's reader threads. */
  private static final int TURNS_MAX = 32;

  /** A slower search shows that lookups wait too. */
  private static final Duration QUICK = Duration.ofMillis(100);

  private final RouterHost host;

  /** Oldest first. Bounded by the acceptor's limit of unfinished messages. */
  private final Deque<Waiting> waiting = new ConcurrentLinkedDeque<>();

  private int running;
  private int turns = TURNS_MIN;

  private record Waiting(CompletableFuture<Void> turn, BooleanSupplier isAbandoned) {}

  Searches(RouterHost host) {
    this.host = host;
  }

  /** Cancels a search that is abandoned before its turn. */
  <T> CompletableFuture<T> run(Function<Ledger, T> query, BooleanSupplier isAbandoned) {
    return turn(isAbandoned)
        .thenCompose(
            any -> {
              Instant slowFrom = host.now().plus(QUICK);
              return host.read(query)
                  .whenComplete(
                      (found, thrown) -> passTurn(thrown == null && host.now().isBefore(slowFrom)));
            });
  }

  private synchronized CompletableFuture<Void> turn(BooleanSupplier isAbandoned) {
    if (running < turns) {
      running++;
      return CompletableFuture.completedFuture(null);
    }
    waiting.addLast(new Waiting(new CompletableFuture<>(), isAbandoned));
    return waiting.getLast().turn();
  }

  /** Messages go on in new tasks, outside the lock. */
  private synchronized void passTurn(boolean wasQuick) {
    for (var all = waiting.iterator(); all.hasNext(); ) {
      Waiting one = all.next();
      if (one.isAbandoned().getAsBoolean()) {
        all.remove();
        host.after(Duration.ZERO, () -> one.turn().cancel(false));
      }
    }
    running--;
    if (waiting.isEmpty()) {
      turns = Math.max(TURNS_MIN, Math.min(turns, running + 1));
    } else {
      turns = wasQuick ? Math.min(TURNS_MAX, turns + 1) : Math.max(TURNS_MIN, turns / 2);
    }
    for (; running < turns && !waiting.isEmpty(); running++) {
      Waiting newest = waiting.removeLast();
      host.after(Duration.ZERO, () -> newest.turn().complete(null));
    }
  }
}

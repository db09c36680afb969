package io.tallystick.cards.authorisation.link;

import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.client.Retries.Pause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets concurrent calls share requests, several of which are in flight. A request costs both sides
 * as much CPU time as dozens of its rows. So under load requests keep a pace, and a call waits for
 * the next one. A lone call is not delayed. Thread-safe.
 *
 * @param <C> a call
 * @param <R> its result
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in the calls' futures.
final class Batcher<C, R> implements AutoCloseable {
  /** As many as the program's client sends without blocking its caller. */
  static final int IN_FLIGHT_MAX = 4;

  /** A chain has at most six rows and two long notes, so these fit into a request. */
  private static final int CALLS_MAX = 500;

  private final Pace pace;
  private final Function<List<C>, CompletableFuture<List<R>>> request;
  private final Executor completions;
  private final Semaphore places = new Semaphore(IN_FLIGHT_MAX);
  private final Thread thread = new DaemonThreads("card-batcher").newThread(this::run);

  /** Bounded by {@link Deadlines#UNFINISHED_MAX}. */
  private final Queue<Queued<C, R>> queue = new ArrayDeque<>();

  /** The results of the calls in flight. Each open call is either here or in the queue. */
  private final Set<CompletableFuture<R>> sent = new HashSet<>();

  private boolean isClosed;

  private record Queued<C, R>(C call, CompletableFuture<R> result) {}

  /**
   * @param ms the least time between two requests under load
   * @param nanoTime clock as {@link System#nanoTime()}
   */
  record Pace(long ms, LongSupplier nanoTime, Pause pause) {
    void awaitSince(long sentNs) throws InterruptedException {
      long leftMs = ms - (nanoTime.getAsLong() - sentNs) / 1_000_000;
      if (leftMs > 0) {
        pause.ms(leftMs);
      }
    }
  }

  /**
   * Starts its thread.
   *
   * @param request sends calls without waiting; has one result for each, in order
   * @param completions runs one task for all the results of a request
   */
  Batcher(Pace pace, Function<List<C>, CompletableFuture<List<R>>> request, Executor completions) {
    this.pace = pace;
    this.request = request;
    this.completions = completions;
    thread.start();
  }

  /** The failure of a call that has had no effect, because the acceptor has stopped. */
  static TallystickException stopped() {
    return CardError.ACCEPTOR_STOPPED.error("the acceptor has stopped using the ledger");
  }

  synchronized CompletableFuture<R> add(C call) {
    if (isClosed) {
      return CompletableFuture.failedFuture(stopped());
    }
    Queued<C, R> queued = new Queued<>(call, new CompletableFuture<>());
    queue.add(queued);
    notifyAll();
    return queued.result();
  }

  private void run() {
    long sentNs = 0;
    boolean wasShared = false;
    try {
      while (true) {
        awaitCall();
        boolean isUnderLoad = wasShared || places.availablePermits() < IN_FLIGHT_MAX;
        places.acquire();
        if (isUnderLoad && !fillsRequest()) {
          pace.awaitSince(sentNs);
        }
        List<Queued<C, R>> batch = takeBatch();
        if (batch.isEmpty()) {
          return;
        }
        wasShared = batch.size() > 1;
        sentNs = pace.nanoTime().getAsLong();
        send(batch);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void awaitCall() throws InterruptedException {
    while (queue.isEmpty() && !isClosed) {
      wait();
    }
  }

  private synchronized boolean fillsRequest() {
    return queue.size() >= CALLS_MAX;
  }

  /** Empty once it is closed. */
  private synchronized List<Queued<C, R>> takeBatch() {
    List<Queued<C, R>> batch = new ArrayList<>();
    while (batch.size() < CALLS_MAX && !queue.isEmpty()) {
      Queued<C, R> next = queue.remove();
      batch.add(next);
      sent.add(next.result());
    }
    return batch;
  }

  private void send(List<Queued<C, R>> batch) {
    CompletableFuture.completedFuture(batch.stream().map(Queued::call).toList())
        .thenCompose(request)
        .whenCompleteAsync(
            (results, failure) -> {
              places.release();
              forget(batch);
              for (int at = 0; at < batch.size(); at++) {
                if (failure == null) {
                  batch.get(at).result().complete(results.get(at));
                } else {
                  batch.get(at).result().completeExceptionally(failure);
                }
              }
            },
            completions);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // A CompletableFuture equals only itself.
  private synchronized void forget(List<Queued<C, R>> batch) {
    batch.forEach(queued -> sent.remove(queued.result()));
  }

  /**
   * Fails every open call, on the caller's thread: with {@code OUTCOME_UNKNOWN} if it was sent, and
   * otherwise with {@code UNAVAILABLE}, like all later calls.
   */
  @Override
  public void close() {
    List<CompletableFuture<R>> unsent;
    List<CompletableFuture<R>> unanswered;
    synchronized (this) {
      isClosed = true;
      unsent = queue.stream().map(Queued::result).toList();
      unanswered = List.copyOf(sent);
      queue.clear();
      sent.clear();
    }
    thread.interrupt();
    // Outside the lock, since dependent stages run here.
    TallystickException unknown =
        CommonError.OUTCOME_UNKNOWN.error("the acceptor has stopped before the ledger responded");

    unanswered.forEach(result -> result.completeExceptionally(unknown));
    TallystickException stopped = stopped();
    unsent.forEach(result -> result.completeExceptionally(stopped));
  }
}

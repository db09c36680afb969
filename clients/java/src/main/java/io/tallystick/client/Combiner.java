package io.tallystick.client;

import io.tallystick.base.CommonError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Combines calls with one transfer into requests, so that they share a signature and a round trip.
 * A call is sent at once if fewer than two requests are in flight; otherwise it joins the next one.
 * No timer delays it. Thread-safe.
 *
 * <p>A request's thread starts the next request and frees its calls' room before it completes them.
 * A caller's callback may therefore submit again, and wait for the result.
 */
final class Combiner {
  /** While the ledger settles one request, the other is on its way or being answered. */
  private static final int REQUESTS_IN_FLIGHT = 2;

  /** Maximum number of calls without an outcome; further callers block. */
  static final int CALLS_MAX = 4 * LedgerClient.ROWS_MAX;

  /** Limits a request's body well below the server's limit. */
  private static final int BODY_BYTES_MAX = 1 << 20;

  /** Time after which a further thread helps with the callbacks of a request. */
  private static final long CALLBACKS_MS = 100;

  private final CombinedRequest.Sender sender;
  private final Semaphore room = new Semaphore(CALLS_MAX);
  private final ClientThreads threads;
  private final Executor relief = Timers.delaying(CALLBACKS_MS, "ledger-client-relief");
  private final ThreadLocal<Boolean> inCallback = ThreadLocal.withInitial(() -> false);

  // Guarded by this.
  private final Lane combined;
  private final Lane alone;
  private int unfinished;
  private boolean closed;

  /** Calls that wait for one of a limited number of requests. */
  private static final class Lane {
    private final Queue<CombinedCall> waiting = new ArrayDeque<>();
    private final int rowsMax;
    private int free;

    Lane(int requests, int rowsMax) {
      this.free = requests;
      this.rowsMax = rowsMax;
    }

    /** The oldest calls that fit into a request; at least one. */
    List<CombinedCall> take() {
      List<CombinedCall> calls = new ArrayList<>();
      long bodyBytes = 0;
      long textBytes = 0;
      while (!waiting.isEmpty() && calls.size() < rowsMax) {
        bodyBytes += waiting.element().json().length;
        textBytes += waiting.element().textBytes();
        if (!calls.isEmpty()
            && (bodyBytes > BODY_BYTES_MAX || textBytes > LedgerClient.TEXT_BYTES_MAX)) {
          break;
        }
        calls.add(waiting.remove());
      }
      return calls;
    }
  }

  /**
   * @param listsInFlight see {@link ClientOptions#inFlight}; with 1, calls stay in order. Rows that
   *     are sent again alone have a lane of that width, so a busy guarded account does not hold
   *     back other calls
   */
  Combiner(CombinedRequest.Sender sender, int listsInFlight, ClientThreads threads) {
    this.sender = sender;
    this.threads = threads;
    this.combined = new Lane(Math.min(REQUESTS_IN_FLIGHT, listsInFlight), LedgerClient.ROWS_MAX);
    this.alone = new Lane(listsInFlight, 1);
  }

  /** Whether a call may share its request: a linked row would be chained to another caller's. */
  static boolean accepts(List<Transfer> transfers) {
    return transfers.size() == 1 && !transfers.get(0).isLinked();
  }

  Submission submit(Transfer transfer) {
    try {
      return submitAsync(transfer).get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Outcomes.unknown("Interrupted while waiting for the result.", interrupted);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) failed.getCause();
    }
  }

  CompletableFuture<Submission> submitAsync(Transfer transfer) {
    CombinedCall call;
    try {
      call = CombinedCall.of(transfer);
      takeRoom();
    } catch (RuntimeException failure) {
      return CompletableFuture.<Submission>failedFuture(failure).copy();
    }
    if (!enqueue(call)) {
      room.release();
      CombinedRequest.send(sender, List.of(call)).completions().forEach(Runnable::run);
    }
    return call.result();
  }

  private void takeRoom() {
    try {
      if (!room.tryAcquire()) {
        room.acquire();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("Interrupted before the transfer was sent.");
    }
  }

  /** Returns false after {@link #close}. */
  private synchronized boolean enqueue(CombinedCall call) {
    if (closed) {
      return false;
    }
    unfinished++;
    combined.waiting.add(call);
    start(combined);
    return true;
  }

  private void start(Lane lane) {
    while (lane.free > 0 && !lane.waiting.isEmpty()) {
      lane.free--;
      List<CombinedCall> calls = lane.take();
      threads.start(() -> send(lane, calls));
    }
  }

  private void send(Lane lane, List<CombinedCall> calls) {
    CombinedRequest request = threads.whileSending(() -> CombinedRequest.send(sender, calls));
    synchronized (this) {
      lane.free++;
      alone.waiting.addAll(request.alone());
      start(combined);
      start(alone);
    }
    room.release(request.completions().size());
    complete(new ConcurrentLinkedQueue<>(request.completions()));
  }

  /**
   * Runs callers' callbacks. If one blocks, for example on a later call, another thread goes on.
   */
  private void complete(Queue<Runnable> completions) {
    inCallback.set(true);
    int completed = 0;
    for (Runnable next = completions.poll(); next != null; next = completions.poll()) {
      if (completed++ == 0 && !completions.isEmpty()) {
        relief.execute(() -> relieve(completions));
      }
      next.run();
    }
    inCallback.remove();
    finished(completed);
  }

  private void relieve(Queue<Runnable> completions) {
    if (!completions.isEmpty()) {
      threads.start(() -> complete(completions));
    }
  }

  private synchronized void finished(int calls) {
    unfinished -= calls;
    if (closed && unfinished == 0) {
      notifyAll();
    }
  }

  /**
   * Waits until every call has its outcome, unless it is interrupted or called by a callback or
   * listener, which would wait for itself. Later calls are sent by their callers' threads.
   */
  synchronized void close() {
    closed = true;
    try {
      while (unfinished > 0 && !inCallback.get() && !threads.isSending()) {
        wait();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

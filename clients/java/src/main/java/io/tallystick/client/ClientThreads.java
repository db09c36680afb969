package io.tallystick.client;

import io.tallystick.base.DaemonThreads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The threads of a client. A limited number of senders make the requests. They never complete a
 * future, since that runs the caller's callbacks, which may wait for another request. Thread-safe.
 */
final class ClientThreads {
  private static final long IDLE_SECONDS = 60;

  private final ThreadPoolExecutor senders;

  /** Not limited: a callback may wait for any later one. Only callbacks that block add threads. */
  private final ThreadPoolExecutor others;

  private final ThreadLocal<Boolean> sending = new ThreadLocal<>();

  ClientThreads(int listsInFlight) {
    // When the queue is full or the client is closed, the caller's thread sends the list.
    senders =
        new ThreadPoolExecutor(
            listsInFlight,
            listsInFlight,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(listsInFlight),
            new DaemonThreads("ledger-client"),
            (list, pool) -> list.run());
    senders.allowCoreThreadTimeOut(true);
    others =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DaemonThreads("ledger-client-callbacks"));
  }

  /** Makes a request on a sender, unless the future is cancelled before its turn. */
  <T> CompletableFuture<T> send(Supplier<T> request) {
    if (isSending()) {
      return CompletableFuture.supplyAsync(request, Runnable::run);
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    senders.execute(
        () -> {
          if (!result.isDone()) {
            others.execute(completion(request, result));
          }
        });
    return result;
  }

  private <T> Runnable completion(Supplier<T> request, CompletableFuture<T> result) {
    try {
      T response = whileSending(request);
      return () -> result.complete(response);
    } catch (RuntimeException | Error failure) {
      return () -> result.completeExceptionally(new CompletionException(failure));
    }
  }

  /** Makes a request that occupies one of a limited number of slots. */
  <T> T whileSending(Supplier<T> request) {
    sending.set(true);
    try {
      return request.get();
    } finally {
      sending.remove();
    }
  }

  /**
   * Whether a retry listener or a signer calls from within such a request. Its call must not wait
   * for a slot.
   */
  boolean isSending() {
    return sending.get() != null;
  }

  /** Runs a task at once, on a thread that no other task waits for. */
  void start(Runnable task) {
    others.execute(task);
  }

  /** Each thread ends as soon as it is idle. Requests in flight still complete their futures. */
  void close() {
    senders.shutdown();
    others.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
  }
}

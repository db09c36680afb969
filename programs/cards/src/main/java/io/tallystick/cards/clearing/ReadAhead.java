package io.tallystick.cards.clearing;

import io.tallystick.base.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/**
 * Reads what the next group of records requires on a second thread, while the caller books the
 * group before it. At most one read runs at a time. Not thread-safe.
 */
final class ReadAhead<T> {
  private final ThreadFactory threads = new DaemonThreads("read-ahead");

  /** Null if no read was started since the last {@link #take}. */
  private CompletableFuture<T> running;

  boolean isIdle() {
    return running == null;
  }

  /** Waits for the previous read, starts this one, and returns the previous result. */
  Optional<T> exchange(Supplier<T> read) {
    Optional<T> previous = take();
    running = CompletableFuture.supplyAsync(read, task -> threads.newThread(task).start());
    return previous;
  }

  /** Waits for the read, and throws what it threw. */
  Optional<T> take() {
    Optional<CompletableFuture<T>> read = Optional.ofNullable(running);
    running = null;
    try {
      return read.map(CompletableFuture::join);
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}

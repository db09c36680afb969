package io.tallystick.ordering.log;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The thread that makes the log durable: while one fsync runs, writes are collected for the next.
 * Ends after reporting the first failure.
 */
public final class GroupCommitter implements LogWriter, AutoCloseable {
  /** Lets the replica count its own disk towards a majority. */
  @FunctionalInterface
  public interface DurabilityListener {
    /**
     * Called on the committer's thread after each fsync that made further writes durable, so a
     * number never repeats. The next write waits for it to return.
     *
     * @param sequence every write up to this number is durable
     */
    void durable(long sequence);
  }

  private final LogStore store;
  private final LongConsumer onForced;
  private final DurabilityListener onDurable;
  private final Consumer<Throwable> onFailure;
  private final Thread thread;
  private volatile boolean closing;

  /**
   * @param onForced receives the duration of each fsync in nanoseconds
   * @param onFailure called once if a write or fsync fails
   */
  public GroupCommitter(
      LogStore store,
      String threadName,
      LongConsumer onForced,
      DurabilityListener onDurable,
      Consumer<Throwable> onFailure) {
    this.store = store;
    this.onForced = onForced;
    this.onDurable = onDurable;
    this.onFailure = onFailure;
    this.thread = new Thread(this::run, threadName);
    this.thread.setDaemon(true);
  }

  @Override
  public void start() {
    thread.start();
  }

  /** New writes are in the store. */
  @Override
  public void wake() {
    LockSupport.unpark(thread);
  }

  private void run() {
    long reported = 0;
    try {
      while (true) {
        if (store.writeGroup()) {
          long start = System.nanoTime();
          long durable = store.forceGroup();
          onForced.accept(System.nanoTime() - start);
          if (durable > reported) {
            reported = durable;
            onDurable.durable(durable);
          }
        } else if (closing) {
          return;
        } else {
          LockSupport.park(this);
        }
      }
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /** Writes pending data, then ends; waits up to {@code timeoutMs}. */
  @Override
  public boolean close(long timeoutMs) throws InterruptedException {
    closing = true;
    wake();
    thread.join(timeoutMs);
    return !thread.isAlive();
  }

  /** Like {@link #close(long)}, with ten seconds. */
  @Override
  public void close() throws InterruptedException {
    close(10_000);
  }
}

package io.tallystick.storage.journal;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forces small batches to disk soon after they were written to the local store. No caller waits for
 * this, since the log already has them. But if the disk received half a minute of batches at once,
 * the log's fsync would take 50 ms and delay all transfers in flight.
 */
public final class WriteBehind implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WriteBehind.class);
  private static final long EVERY_MS = 250;
  private static final long END_MS_MAX = 10_000;

  private final SealedBatchStore store;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("write-behind"));

  public WriteBehind(SealedBatchStore store) {
    this.store = store;
    thread.scheduleWithFixedDelay(this::force, EVERY_MS, EVERY_MS, TimeUnit.MILLISECONDS);
  }

  private void force() {
    try {
      store.forceAll();
    } catch (TallystickException failure) {
      // The store then refuses further batches, which stops the node.
      LOG.error("the local store cannot be written: {}", failure.getMessage());
      thread.shutdown();
    }
  }

  /** Waits for a force in progress, since the store is closed next. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      thread.awaitTermination(END_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

package io.tallystick.pipeline.commit;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.concurrent.TimeUnit;

/** Passes settled entries from the log to the commit ring, as fast as the ring accepts them. */
public final class CommitFeeder implements Runnable {
  /**
   * Maximum wait for an entry before checking whether to stop. The thread is never interrupted,
   * since the JDK would then close the log file that it is reading, for all users.
   */
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final CommittedEntries entries;
  private final CommitRing ring;
  private final FatalFailure failures;
  private volatile boolean stopping;

  public CommitFeeder(CommittedEntries entries, CommitRing ring, FatalFailure failures) {
    this.entries = entries;
    this.ring = ring;
    this.failures = failures;
  }

  /** Stops within {@link #LOOK_NANOS}, or after the current entry. */
  public void stop() {
    stopping = true;
  }

  private boolean isOver() {
    return stopping || failures.isFailed();
  }

  @Override
  public void run() {
    try (entries) {
      while (!isOver()) {
        CommittedEntry entry = entries.take(LOOK_NANOS);
        if (entry != null) {
          ring.publish(
              entry,
              entries.durableNanos(entry.index()),
              entries.settledNanos(entry.index()),
              this::isOver);
        } else if (entries.isStopped()) {
          return;
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error problem) {
      failures.report(
          problem instanceof TallystickException
              ? problem
              : RingError.COMMIT_FEEDER_FAILED.error("settled entries cannot be read", problem));
    }
  }
}

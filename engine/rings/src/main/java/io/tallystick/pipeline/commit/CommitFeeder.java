package io.tallystick.pipeline.commit;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.pipeline.thread.FatalFailure;
import io.tallystick.pipeline.thread.ParkingBackoff;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Passes settled entries from the log to the commit ring, in {@link Lumps}. The thread that settles
 * an entry usually does so itself. The feeder's own thread does whatever takes waiting: for the
 * log's files, for a free slot, or for the end of a lump.
 *
 * <p>That thread is never interrupted, since the JDK would then close the log file that it is
 * reading, for all users.
 */
public final class CommitFeeder {
  private final CommittedEntries entries;
  private final FatalFailure failures;
  private final Thread thread = new DaemonThreads("commit-feeder").newThread(this::run);

  /** Guards the entries and the lumps. */
  private final ReentrantLock feeding = new ReentrantLock();

  private final Lumps lumps;
  private volatile boolean stopping;

  /** For the last two parameters, see {@link Lumps}. */
  public CommitFeeder(
      CommittedEntries entries,
      CommitRing ring,
      FatalFailure failures,
      BooleanSupplier leads,
      BooleanSupplier mustNotWait) {
    this.entries = entries;
    this.failures = failures;
    Lumps.Ring timed =
        new Lumps.Ring() {
          @Override
          public boolean tryPublish(CommittedEntry entry) {
            return ring.tryPublish(
                entry, entries.durableNanos(entry.index()), entries.settledNanos(entry.index()));
          }

          @Override
          public void endLump() {
            ring.endLump();
          }
        };
    this.lumps = new Lumps(ring.slots(), timed, leads, mustNotWait, System::nanoTime);
  }

  public void start() {
    entries.onSettled(this::offer);
    thread.start();
  }

  /** Passes on what is due, or wakes the feeder's thread for it. Thread-safe, and never blocks. */
  public void offer() {
    if (!feeding.tryLock()) {
      LockSupport.unpark(thread);
      return;
    }
    boolean isDone = true;
    try {
      isDone = isOver() || (lumps.advance(entries::takeFromMemory) && !entries.hasNext());
    } catch (RuntimeException | Error problem) {
      fail(problem);
    } finally {
      feeding.unlock();
    }
    if (!isDone) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      long backoffNanos = ParkingBackoff.FIRST_NANOS;
      while (!isOver()) {
        long waitNanos = feed();
        if (waitNanos < 0) {
          backoffNanos = ParkingBackoff.park(backoffNanos);
        } else {
          backoffNanos = ParkingBackoff.FIRST_NANOS;
          LockSupport.parkNanos(waitNanos);
        }
      }
    } catch (RuntimeException | Error problem) {
      fail(problem);
    } finally {
      finish();
    }
  }

  /** Returns how long to wait; -1 if the ring is full. */
  private long feed() {
    feeding.lock();
    try {
      if (!lumps.advance(this::take)) {
        return -1;
      }
      if (entries.isStopped()) {
        stop();
      }
      return Math.max(0, lumps.nanosLeft());
    } finally {
      feeding.unlock();
    }
  }

  private CommittedEntry take() {
    try {
      return isOver() ? null : entries.take(0);
    } catch (InterruptedException interrupted) {
      stop();
      return null;
    }
  }

  private void finish() {
    feeding.lock();
    try (entries) {
      lumps.end();
    } finally {
      feeding.unlock();
    }
  }

  private void fail(Throwable problem) {
    failures.report(
        problem instanceof TallystickException
            ? problem
            : RingError.COMMIT_FEEDER_FAILED.error("settled entries cannot be read", problem));
  }

  private boolean isOver() {
    return stopping || failures.isFailed();
  }

  /** Stops after the current entry. */
  public void stop() {
    stopping = true;
    LockSupport.unpark(thread);
  }

  public boolean hasStopped() {
    return !thread.isAlive();
  }
}

package io.tallystick.storage.lifecycle;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background work on its own thread that settlement never waits for. A failure is logged once and
 * the work is tried again. The thread is never interrupted, since that would close its files.
 */
public final class Chore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Chore.class);

  /** A thread that hangs on a lost network disk must not keep the node from stopping. */
  private static final long END_MS_MAX = 10_000;

  private final String name;
  private final Pauses pauses;
  private final CountDownLatch ending = new CountDownLatch(1);
  private final Thread thread;

  /** The last failure's code and message; null after a success. */
  private volatile String failure;

  /** One piece of the work. */
  public interface Step {
    /**
     * @param isEnding true once the chore is being closed; a last round follows that
     * @return whether more can be done at once
     */
    boolean run(BooleanSupplier isEnding);
  }

  /** Pauses when there is nothing to do, and after a failure. */
  public record Pauses(long idleMs, long failedMs) {}

  /** Starts the thread. */
  public Chore(String name, Pauses pauses, Step step) {
    this.name = name;
    this.pauses = pauses;
    this.thread = new DaemonThreads(name).newThread(() -> repeat(step));
    thread.start();
  }

  public boolean isFailing() {
    return failure != null;
  }

  /** Why the last attempt failed; empty after a success. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  private boolean isEnding() {
    return ending.getCount() == 0;
  }

  private void repeat(Step step) {
    while (true) {
      boolean isLast = isEnding();
      boolean hasMore = attempt(step);
      if (!hasMore && (isLast || !pause())) {
        return;
      }
    }
  }

  private boolean attempt(Step step) {
    try {
      boolean hasMore = step.run(this::isEnding);
      if (failure != null) {
        LOG.info("{} works again", name);
      }
      failure = null;
      return hasMore;
    } catch (TallystickException problem) {
      if (failure == null) {
        LOG.error(
            "{} failed, and is tried again: {} ({})", name, problem.getMessage(), problem.code());
      }
      failure = problem.code() + ": " + problem.getMessage();
    } catch (RuntimeException problem) {
      if (failure == null) {
        LOG.error("{} failed, and is tried again", name, problem);
      }
      failure = problem.toString();
    }
    return false;
  }

  private boolean pause() {
    try {
      ending.await(isFailing() ? pauses.failedMs() : pauses.idleMs(), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for the last round. */
  @Override
  public void close() {
    ending.countDown();
    try {
      thread.join(END_MS_MAX);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    if (thread.isAlive()) {
      LOG.warn("{} has not finished", name);
    }
  }
}

package io.tallystick.ordering;

import java.util.concurrent.locks.LockSupport;

/**
 * Blocks the consumer until an entry is settled. One thread waits and one advances; there is no
 * lock.
 */
final class CommitGate {
  private volatile long committed;
  private volatile long taken;
  private volatile boolean stopped;
  private volatile Thread waiter;
  private volatile Runnable onAdvance = () -> {};

  long committed() {
    return committed;
  }

  /** The consumer no longer needs entries up to this index. */
  long taken() {
    return taken;
  }

  void take(long index) {
    taken = index;
  }

  void onAdvance(Runnable listener) {
    onAdvance = listener;
  }

  void advance(long index) {
    committed = index;
    wake();
    onAdvance.run();
  }

  void stop() {
    stopped = true;
    wake();
  }

  boolean isStopped() {
    return stopped;
  }

  private void wake() {
    Thread sleeping = waiter;
    if (sleeping != null) {
      LockSupport.unpark(sleeping);
    }
  }

  /**
   * Waits until the index is settled; returns false after the timeout or if ordering has stopped.
   */
  boolean await(long index, long timeoutNanos) throws InterruptedException {
    if (committed >= index) {
      return true;
    }
    long deadline = System.nanoTime() + timeoutNanos;
    waiter = Thread.currentThread();
    try {
      while (committed < index) {
        long left = deadline - System.nanoTime();
        if (left <= 0 || stopped) {
          return false;
        }
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        LockSupport.parkNanos(this, left);
      }
      return true;
    } finally {
      waiter = null;
    }
  }
}

package io.tallystick.campaign.history;

import io.tallystick.base.CommonError;
import io.tallystick.base.process.Waiting;
import java.util.function.BooleanSupplier;

/** Admits clients between two bodies, holds them during checks, and ends them. */
final class Gate {
  private boolean open = true;
  private boolean ended;
  private int inside;

  /** Waits until the gate is open; false if the client must end. */
  synchronized boolean enter() {
    await(() -> open || ended, Long.MAX_VALUE);
    if (ended) {
      return false;
    }
    inside++;
    return true;
  }

  /** Reports that the client has finished its body. */
  synchronized void leave() {
    inside--;
    notifyAll();
  }

  /**
   * Closes the gate and waits until no client is inside.
   *
   * @return whether that happened within the timeout
   */
  synchronized boolean closeAndAwait(long timeoutMs) {
    open = false;
    await(() -> inside == 0, timeoutMs);
    return inside == 0;
  }

  synchronized void open() {
    open = true;
    notifyAll();
  }

  synchronized void end() {
    ended = true;
    notifyAll();
  }

  synchronized boolean ended() {
    return ended;
  }

  private void await(BooleanSupplier holds, long timeoutMs) {
    long start = System.nanoTime();
    long leftMs = timeoutMs;
    try {
      while (!holds.getAsBoolean() && leftMs > 0) {
        wait(leftMs);
        leftMs = timeoutMs - Waiting.msSince(start);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("interrupted", e);
    }
  }
}

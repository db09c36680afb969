package io.tallystick.base.process;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for conditions that other processes fulfil. */
public final class Waiting {
  private static final long POLL_MS = 50;

  /** For waits that update a progress line. */
  private static final long PROGRESS_MS = 200;

  private Waiting() {}

  /** Polls a condition; returns whether it held before the timeout. */
  public static boolean until(BooleanSupplier holds, long timeoutMs) {
    return poll(holds, timeoutMs, () -> pause(POLL_MS));
  }

  /** Polls at a lower rate; {@code meanwhile} runs after each check that fails. */
  public static boolean until(BooleanSupplier holds, long timeoutMs, Runnable meanwhile) {
    return poll(
        holds,
        timeoutMs,
        () -> {
          meanwhile.run();
          pause(PROGRESS_MS);
        });
  }

  private static boolean poll(BooleanSupplier holds, long timeoutMs, Runnable between) {
    long end = System.nanoTime() + nanos(timeoutMs);
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      between.run();
    }
    return true;
  }

  /** Waits for a child process. Returns its exit code; empty if it is still running. */
  public static OptionalInt forExit(Process process, long timeoutMs) {
    try {
      return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS)
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  public static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Milliseconds since a reading of {@link System#nanoTime()}. */
  public static long msSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /**
   * @throws TallystickException {@code interrupted}
   */
  public static void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static TallystickException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return CommonError.INTERRUPTED.error("Interrupted while waiting.", cause);
  }
}

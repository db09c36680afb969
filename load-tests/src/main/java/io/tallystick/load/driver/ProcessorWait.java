package io.tallystick.load.driver;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures how long an idle thread waits for a processor when it wakes up on a fixed schedule.
 * Every thread of the server may wait as long, several times per request. This latency comes from
 * other programs, the kernel or too few processors, not from the server's code.
 */
final class ProcessorWait implements Runnable {
  /** Each measurement costs a context switch, tens of microseconds on virtual machines. */
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Window window;
  private final Interruption interruption;
  private final Histogram micros = new Histogram(WorkerStats.LATENCY_MAX_MICROS, 3);

  ProcessorWait(Window window, Interruption interruption) {
    this.interruption = interruption;
    this.window = window;
  }

  /** Measures during the steady part of a run. */
  @Override
  public void run() {
    for (long due = window.steadyNanos(); !window.over(due); due += EVERY_NANOS) {
      if (!interruption.sleepUntil(due)) {
        return;
      }
      micros.recordValue(WorkerStats.micros(System.nanoTime() - due));
    }
  }

  /** Waiting times in microseconds; to be read after {@link #run} has ended. */
  Histogram micros() {
    return micros;
  }
}

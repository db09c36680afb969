package io.tallystick.persistence.file;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits background work to a share of a core: after each slice of work, the thread rests in
 * proportion. (Thread priorities have no effect on Linux in the JVM's usual configuration.)
 */
public final class Pacer {
  private static final long REST_NANOS_MAX = 50_000_000;

  /**
   * Shorter slices continue without a rest. Each rest costs two context switches, and displaces
   * cached data of the thread that was using the core.
   */
  private static final long SLICE_NANOS_MIN = 1_000_000;

  private final int dutyPercent;
  private final BooleanSupplier hurry;
  private final LongSupplier nanoTime;
  private final LongConsumer park;
  private long sliceBegan;

  /**
   * @param dutyPercent share of time spent working, 1 … 100
   * @param hurry whether to work without rests for now
   */
  public Pacer(int dutyPercent, BooleanSupplier hurry) {
    this(dutyPercent, hurry, System::nanoTime, LockSupport::parkNanos);
  }

  Pacer(int dutyPercent, BooleanSupplier hurry, LongSupplier nanoTime, LongConsumer park) {
    this.dutyPercent = dutyPercent;
    this.hurry = hurry;
    this.nanoTime = nanoTime;
    this.park = park;
    this.sliceBegan = nanoTime.getAsLong();
  }

  /** Marks a point where the thread can rest; it does so if it has worked long enough. */
  public void rest() {
    long worked = nanoTime.getAsLong() - sliceBegan;
    if (worked < SLICE_NANOS_MIN) {
      return;
    }
    if (dutyPercent < 100 && !hurry.getAsBoolean()) {
      park.accept(Math.min(REST_NANOS_MAX, worked * (100 - dutyPercent) / dutyPercent));
    }
    sliceBegan = nanoTime.getAsLong();
  }
}

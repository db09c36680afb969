package io.tallystick.settlement;

import java.security.SecureRandom;
import java.util.OptionalLong;

/**
 * A value of {@link System#nanoTime()}, which means nothing in another process until it has been
 * {@linkplain Converter converted}.
 *
 * @param clock identifies the process; random
 */
public record ClockReading(long clock, long nanos) {
  /** The clock of this process. */
  public static final long LOCAL_CLOCK = new SecureRandom().nextLong();

  /** Converts readings to the clock of this process. Thread-safe. */
  @FunctionalInterface
  public interface Converter {
    /** For a node without peers. */
    Converter LOCAL_ONLY =
        reading ->
            reading.clock == LOCAL_CLOCK ? OptionalLong.of(reading.nanos) : OptionalLong.empty();

    /** Empty if the reading's clock is unknown here. */
    OptionalLong toLocal(ClockReading reading);
  }

  public static ClockReading local(long nanos) {
    return new ClockReading(LOCAL_CLOCK, nanos);
  }
}

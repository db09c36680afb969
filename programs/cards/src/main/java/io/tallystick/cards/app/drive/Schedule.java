package io.tallystick.cards.app.drive;

/**
 * An open model, as in the load driver: request n is due at n / rate, whatever became of earlier
 * ones, and its latency counts from then.
 *
 * @param rate requests per second
 * @param seconds measured, after the warm-up
 */
public record Schedule(int links, int rate, int warmUpSeconds, int seconds) {
  static final long NS_PER_SECOND = 1_000_000_000L;

  long requests() {
    return (long) rate * (warmUpSeconds + seconds);
  }

  /** Nanoseconds after the start. */
  long dueNs(long request) {
    return request / rate * NS_PER_SECOND + request % rate * NS_PER_SECOND / rate;
  }

  boolean isMeasured(long request) {
    return request >= (long) rate * warmUpSeconds;
  }
}

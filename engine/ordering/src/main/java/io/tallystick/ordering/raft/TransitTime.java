package io.tallystick.ordering.raft;

/** How long a large message may take before its connection counts as dead rather than slow. */
public final class TransitTime {
  /** 2 Mbit/s: the slowest link that carries bulk requests. */
  private static final long BYTES_PER_MS = 250;

  /** For the largest entry. Each message is confirmed by itself, so a longer queue adds nothing. */
  public static final long MS_MAX = 17_000;

  private TransitTime() {}

  public static long ms(long unconfirmedBytes) {
    return Math.min(unconfirmedBytes / BYTES_PER_MS, MS_MAX);
  }
}

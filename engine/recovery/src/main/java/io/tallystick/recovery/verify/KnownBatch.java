package io.tallystick.recovery.verify;

import java.util.Objects;

/**
 * A known batch of the history, for comparison.
 *
 * @param height 1 or more
 * @param hash the batch's header hash, 64 lower-case hex digits
 */
public record KnownBatch(long height, String hash) {
  public static final int HASH_DIGITS = 64;

  public KnownBatch {
    Objects.requireNonNull(hash, "hash");
  }
}

package io.tallystick.program.ledger;

import io.tallystick.protocol.Id;

/**
 * Conditions of a search for settled transfers. All must match.
 *
 * @param code kind of transfer
 * @param wide {@code user_data_128}, or null for any
 * @param number {@code user_data_64}, or {@link #ANY}
 * @param fromNs not before, in nanoseconds since 1970
 * @param toNs not after, in nanoseconds since 1970
 */
public record Query(int code, Id wide, long number, long fromNs, long toNs) {
  /** Any number. */
  public static final long ANY = -1;

  /** All transfers of a code. */
  public static Query of(int code) {
    return new Query(code, null, ANY, 0, Long.MAX_VALUE);
  }

  /** Adds a condition on {@code user_data_128}. */
  public Query with(Id digest) {
    return new Query(code, digest, number, fromNs, toNs);
  }

  /** Adds a condition on {@code user_data_64}. */
  public Query with(long userNumber) {
    return new Query(code, wide, userNumber, fromNs, toNs);
  }

  /** Limits the time of settlement, inclusively. */
  public Query between(long from, long to) {
    return new Query(code, wide, number, from, to);
  }
}

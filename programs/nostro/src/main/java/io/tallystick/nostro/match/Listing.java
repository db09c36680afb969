package io.tallystick.nostro.match;

import io.tallystick.nostro.message.TimeSpan;

/**
 * Where an intraday report lists an entry: in time, and among the other entries that have a
 * reference of the bank. Those are given by their {@linkplain #key keys}; 0 stands for none.
 *
 * @param booked the entry's booking time, or else the report's period
 * @param covered the period whose entries the report lists in full; unknown if it lacks pages
 */
public record Listing(
    TimeSpan booked, TimeSpan covered, long first, long previous, long next, long last) {
  public static final Listing NONE = new Listing(TimeSpan.UNKNOWN, TimeSpan.UNKNOWN, 0, 0, 0, 0);

  /** Identifies an entry across reports; 0 without a reference of the bank. Keys are stored. */
  public static long key(Report entry) {
    long reference = entry.references().bank();
    return reference == 0
        ? 0
        : Hashes.of(Hashes.of(reference, entry.amount()), entry.payer().identity()) | 1;
  }

  /** Whether either report covers the time of the other's entry: they arrive in any order. */
  boolean overlapsInTime(Listing other) {
    return covered.contains(other.booked) || other.covered.contains(booked);
  }
}

package io.tallystick.tables;

/** The order of day, month and year in numeric dates. */
public enum DateOrder {
  /** As in {@code 25/12/2026}. */
  DMY,
  /** As in {@code 12/25/2026}. */
  MDY,
  /** As in {@code 26/12/25}; a four-digit year is always recognised. */
  YMD
}

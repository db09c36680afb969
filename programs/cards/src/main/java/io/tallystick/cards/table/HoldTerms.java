package io.tallystick.cards.table;

/**
 * The terms of a hold.
 *
 * @param seconds until it expires
 * @param tolerancePpm how far presentments may exceed the authorised amount and still match
 */
public record HoldTerms(int seconds, int tolerancePpm) {
  /** 90 days. It limits how far back a card's history is read. */
  public static final int SECONDS_MAX = 90 * 86_400;

  public static final int PPM_MAX = 1_000_000;
}

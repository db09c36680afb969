package io.tallystick.fx.trades.book;

/** The terms that a bust states of one fill. A term that it omits agrees with any trade. */
public interface BustedTerms {
  boolean agreeWith(Trade fill);

  /** The same without the side, which may describe either leg of a swap. */
  boolean agreeWithEitherSideOf(Trade fill);
}

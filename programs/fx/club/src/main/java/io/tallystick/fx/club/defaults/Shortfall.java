package io.tallystick.fx.club.defaults;

/**
 * A bank's short position at the close of a value date.
 *
 * @param amount minor units, above 0
 * @param keepsOpen false if the bank is suspended, or already keeps an earlier date open
 */
public record Shortfall(String bank, String currency, long amount, boolean keepsOpen) {}

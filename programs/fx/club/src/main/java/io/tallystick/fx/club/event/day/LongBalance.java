package io.tallystick.fx.club.event.day;

/**
 * A bank's long balance after a close, or the part of it that is paid out or kept back.
 *
 * @param amount minor units, above 0
 */
public record LongBalance(String bank, String currency, long amount) {}

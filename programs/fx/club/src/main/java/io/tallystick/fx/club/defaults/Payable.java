package io.tallystick.fx.club.defaults;

import java.time.LocalDate;

/**
 * How much of a long balance can be paid out after a close. Amounts are minor units.
 *
 * @param balance available, above 0
 * @param keptBack for trades and loss shares that are due until {@code through}
 * @param through the next settlement day
 * @param amount can be paid now; 0 for a bank that is short or suspended
 * @param unfunded stays as its balance because the nostro account is short
 * @param own the part of {@code amount} that the bank has paid in during the shortage
 */
public record Payable(
    String bank,
    String currency,
    long balance,
    long keptBack,
    LocalDate through,
    long amount,
    long unfunded,
    long own) {}

package io.tallystick.nostro.message;

/**
 * Return of a payment order's money: one transaction or group of a pacs.004.
 *
 * @param id {@code RtrId}, or else the id of the pacs.004; empty if neither is stated
 * @param amount minor units that came back
 * @param charges minor units of {@code currency} that the banks say they deducted
 * @param reason such as {@code AC04}; empty if not stated
 */
public record OrderReturn(
    OriginalOrder original, String id, long amount, String currency, long charges, String reason) {}

package io.tallystick.program.ledger;

/**
 * A transfer of a chain that waits for approval at {@link Ops#CONTROL}.
 *
 * @param credit name of the account that it would credit
 * @param amount minor units
 * @param note empty for none
 */
public record WaitingRow(int code, String credit, long amount, String note) {}

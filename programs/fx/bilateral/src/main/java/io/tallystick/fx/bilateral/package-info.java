/**
 * One bank's own desk, which settles with counterparties that prefund nothing. The way of a trade:
 *
 * <ol>
 *   <li><b>Confirm.</b> The desk's capture matches our side with the counterparty's. {@code
 *       messages} writes our MT300, and {@code Affirmations} can replace theirs.
 *   <li><b>Net and fix.</b> {@code rules.FixingRules} finds what is not fixed, and {@code
 *       FixingSteps} books it. {@code messages} writes and reads the MT370 that agree it.
 *   <li><b>Pay.</b> {@code pay} takes each payable through the pay-out runner, within {@code
 *       rules.PaymentRules}.
 *   <li><b>Receive.</b> {@code pay.CounterpartyMoney} books the statements' entries, and {@code
 *       rules.ReceiptRules} finds their receivables.
 * </ol>
 *
 * <p>{@code Decisions} has the steps of two people, {@code tasks} lists what waits for them, and
 * {@code book} has the state.
 */
package io.tallystick.fx.bilateral;

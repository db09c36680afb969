/**
 * The currency desk: trades are captured, matched, netted, funded, tested for risk and settled
 * payment versus payment. Its only state is on the ledger: every step is a transfer.
 *
 * <p>Packages {@code trades}, {@code settle} and {@code money} build on {@code turn}, {@code
 * position} and {@code history}, never the other way round.
 */
package io.tallystick.fx.desk;

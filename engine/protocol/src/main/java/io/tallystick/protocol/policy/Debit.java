package io.tallystick.protocol.policy;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;

/**
 * The properties of a debit that a policy checks.
 *
 * @param amount requested minor units; the debit may be smaller
 * @param credited the account that receives the amount
 * @param closes whether it closes an account, for which policies have a separate rule
 * @param decides whether it is an agent's decision on an escrow, to which the same rule applies
 */
public record Debit(long amount, Id credited, boolean closes, boolean decides) {
  private static final int CLOSING = TransferFlags.CLOSING_DEBIT | TransferFlags.CLOSING_CREDIT;

  /**
   * Reads the debit from the request record at {@code at}. A node marks a decision by the flag
   * {@code escrow} without {@code pending}, which no valid transfer has.
   */
  public static Debit of(byte[] records, int at) {
    return new Debit(
        TransferRequest.amount(records, at),
        new Id(
            TransferRequest.creditAccountIdHigh(records, at),
            TransferRequest.creditAccountIdLow(records, at)),
        (TransferRequest.flags(records, at) & CLOSING) != 0,
        (TransferRequest.flags(records, at) & (TransferFlags.ESCROW | TransferFlags.PENDING))
            == TransferFlags.ESCROW);
  }
}

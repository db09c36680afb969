package io.tallystick.protocol;

import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;

/**
 * The terms of an escrow in a {@link TransferRequest}. They lie within its 128 bytes, so retries
 * compare them, approvers sign them and receipts prove them.
 *
 * <pre>
 * flag escrow     64  agent      u128      an account, in the place of pending_id
 * flag hashlock   64  condition  32 bytes  a SHA-256, in the place of pending_id and user_data_128
 * </pre>
 */
public final class Escrows {
  /** The flags that make a hold an escrow. */
  public static final int FLAGS = TransferFlags.ESCROW | TransferFlags.HASHLOCK;

  public static final int CONDITION = TransferRequest.PENDING_ID;

  /** Length of a condition and of its fulfilment. */
  public static final int CONDITION_BYTES = Sha256.BYTES;

  /** A row with one of these flags cannot be an agent's decision. */
  public static final int NOT_IN_DECISION =
      TransferFlags.PENDING
          | TransferFlags.POST_PENDING_TRANSFER
          | TransferFlags.VOID_PENDING_TRANSFER
          | TransferFlags.BALANCING_DEBIT
          | TransferFlags.BALANCING_CREDIT;

  private Escrows() {}

  public static boolean isEscrow(byte[] b, int at) {
    return (TransferRequest.flags(b, at) & FLAGS) != 0;
  }

  public static boolean hasAgent(byte[] b, int at) {
    return (TransferRequest.flags(b, at) & TransferFlags.ESCROW) != 0;
  }

  public static boolean hasCondition(byte[] b, int at) {
    return (TransferRequest.flags(b, at) & TransferFlags.HASHLOCK) != 0;
  }

  /** The agent's account, if {@link #hasAgent}. */
  public static Id agent(byte[] b, int at) {
    return new Id(TransferRequest.pendingIdHigh(b, at), TransferRequest.pendingIdLow(b, at));
  }

  /** The condition, if {@link #hasCondition}. */
  public static Hash condition(byte[] b, int at) {
    return Hash.of(b, at + CONDITION);
  }

  public static void condition(byte[] b, int at, Hash condition) {
    System.arraycopy(condition.toBytes(), 0, b, at + CONDITION, CONDITION_BYTES);
  }

  /** The condition that a fulfilment meets: its SHA-256, as in Interledger. */
  public static Hash conditionOf(byte[] fulfilment) {
    return Sha256.of(fulfilment, 0, fulfilment.length);
  }
}

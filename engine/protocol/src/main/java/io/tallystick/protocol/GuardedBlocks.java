package io.tallystick.protocol;

/**
 * An operator's block is the only credit that can close a guarded account. It has a code of its
 * own, so that the leader can tell from the request alone that it requires format 7.
 */
public final class GuardedBlocks {
  public static final int CODE = 992;

  private GuardedBlocks() {}

  /** Whether a {@link TransferRequest} has the flag and the code of such a block. */
  public static boolean isBlock(byte[] b, int at) {
    return (TransferRequest.flags(b, at) & TransferFlags.CLOSING_CREDIT) != 0
        && TransferRequest.code(b, at) == CODE;
  }
}

package io.tallystick.protocol;

import java.util.List;

/** Bits of a transfer's {@code flags}. */
public final class TransferFlags {
  /** Succeeds or fails together with the next row of the body. */
  public static final int LINKED = 1;

  /** Holds the amount until it is posted, voided or expires. */
  public static final int PENDING = 2;

  /** Posts all or part of the pending transfer in {@code pending_id}. */
  public static final int POST_PENDING_TRANSFER = 4;

  /** Releases the pending transfer in {@code pending_id}. */
  public static final int VOID_PENDING_TRANSFER = 8;

  /** Limits the amount so that the debit account's debits stay within its posted credits. */
  public static final int BALANCING_DEBIT = 16;

  /** Limits the amount so that the credit account's credits stay within its posted debits. */
  public static final int BALANCING_CREDIT = 32;

  /** Closes the debit account; a void or expiry reopens it. Only for pending transfers. */
  public static final int CLOSING_DEBIT = 64;

  /** Closes the credit account; a void or expiry reopens it. Only for pending transfers. */
  public static final int CLOSING_CREDIT = 128;

  /** A hold that an agent ends instead of the payer; see {@link Escrows}. Requires format 4. */
  public static final int ESCROW = 512;

  /** A hold that the payee posts with a secret; see {@link Escrows}. Requires format 4. */
  public static final int HASHLOCK = 1024;

  /** Bits refused with {@code reserved_flag}; 256 is TigerBeetle's {@code imported}. */
  public static final int RESERVED = 0xFF00 & ~(ESCROW | HASHLOCK);

  private static final FlagNames NAMES =
      new FlagNames(
          "linked",
          "pending",
          "post_pending_transfer",
          "void_pending_transfer",
          "balancing_debit",
          "balancing_credit",
          "closing_debit",
          "closing_credit",
          null,
          "escrow",
          "hashlock");

  private TransferFlags() {}

  /** Names of the set bits, lowest bit first; {@code reserved_N} for a bit without a name. */
  public static List<String> names(int flags) {
    return NAMES.names(flags);
  }

  /**
   * Names for the field {@code flags} of a response. Released clients refuse names that they do not
   * know, so the terms of an escrow have fields of their own.
   */
  public static List<String> namesInResponse(int flags) {
    return names(flags & ~(ESCROW | HASHLOCK));
  }

  /**
   * The bit for a name.
   *
   * @throws io.tallystick.base.TallystickException {@code flag_unknown} (INVALID)
   */
  public static int of(String name) {
    return NAMES.of(name);
  }
}

package io.tallystick.ledger.format;

import io.tallystick.protocol.member.ValueKind;

/**
 * Kinds of side items, numbers 1 … 255. Readers skip unknown kinds. The rules version determines
 * which kinds a batch may contain.
 */
public final class SideKind {
  /**
   * The batch's salt. It belongs to no row, so it is outside the range and readers start after it.
   */
  public static final int SALT = 0;

  /** The name by which an account was created: printable UTF-8. */
  public static final int NAME = 1;

  /**
   * Number of a submitting key, u32. In an entry it belongs to the first event of a body; a body
   * without it was submitted without a key. For sealed batches see {@code SubmittingKeys}.
   */
  public static final int SUBMITTER = 2;

  /** Bytes of a {@link #SUBMITTER}. */
  public static final int SUBMITTER_BYTES = 4;

  /** A participant's display name. */
  public static final int DISPLAY_NAME = ValueKind.DISPLAY_NAME;

  /** A key's public part. */
  public static final int PUBLIC_KEY = ValueKind.PUBLIC_KEY;

  /** The officers' signatures of a recovery. */
  public static final int SIGNATURES = ValueKind.SIGNATURES;

  /**
   * Only in entries, for a transfer: the incarnation of the debit account's actor that granted it,
   * u64. Always set by nodes, never taken from clients.
   */
  public static final int GRANT = 6;

  /** Bytes of a {@link #GRANT}. */
  public static final int GRANT_BYTES = 8;

  /** A transfer's note. */
  public static final int NOTE = ValueKind.NOTE;

  /** The fulfilment of a post. */
  public static final int FULFILMENT = ValueKind.FULFILMENT;

  /**
   * Only in entries, for the first row of a chain: one byte, 1. The account's actor judged the row
   * as an agent's decision. Always set by nodes, never taken from clients.
   */
  public static final int DECISION = 9;

  /** The limits of a key. */
  public static final int LIMITS = ValueKind.LIMITS;

  /** Changes of a participant's net debit caps. */
  public static final int CAPS = ValueKind.CAPS;

  public static final int FIRST = 1;
  public static final int LAST = 255;

  private SideKind() {}
}

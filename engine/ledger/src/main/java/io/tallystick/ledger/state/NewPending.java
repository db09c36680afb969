package io.tallystick.ledger.state;

/**
 * The fields of a pending transfer to be opened. A single object is reused for all transfers, since
 * the ledger allocates nothing per transfer; its writer must set every field.
 */
public final class NewPending {
  public long idHigh;
  public long idLow;

  public long amount;

  public int debitSlot;
  public int creditSlot;

  /** Expiry in nanoseconds since 1970; 0 for never. */
  public long expiry;

  /** Number of its record. */
  public long number;

  public int code;
  public int flags;
  public long userData64;
  public long userData128High;
  public long userData128Low;
  public int userData32;

  /** Only for escrows: number of the submitting participant. */
  public int submitter;

  /** Only for an escrow with an agent. */
  public int agentSlot;

  /** Only for a hash lock: the array with its condition, and the condition's offset. */
  public byte[] condition;

  public int conditionAt;
}

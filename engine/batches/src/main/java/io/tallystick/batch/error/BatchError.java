package io.tallystick.batch.error;

import static io.tallystick.base.ErrorKind.DAMAGED;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The damage that the verification of batches can find. */
public enum BatchError implements ErrorCode {
  CHAIN_STATE_DAMAGED(DAMAGED, "The saved state of the batches' hash chain is invalid."),
  CUT_END(
      DAMAGED,
      "The batches end earlier than they should according to a signed checkpoint, the"
          + " journal, an expected height or the source's own recorded height."),
  ENTRY_DAMAGED(
      DAMAGED,
      "An entry of the ordering log is damaged, or has an unknown format. See"
          + " [recovery](../operate/recovery.md)."),
  SIDE_GRANT(DAMAGED, "A grant stored with a batch has an invalid length."),
  SIDE_SUBMITTER(DAMAGED, "The submitter stored with a batch has an invalid length."),
  SUBTREE_DIFFERS(
      DAMAGED, "A stored subtree root of the Merkle log differs from the recomputed one.");

  private final ErrorKind kind;
  private final String meaning;

  BatchError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}

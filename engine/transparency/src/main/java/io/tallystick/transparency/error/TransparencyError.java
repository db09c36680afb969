package io.tallystick.transparency.error;

import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of signed checkpoints, receipts and witnesses. */
public enum TransparencyError implements ErrorCode {
  CHECKPOINT_MALFORMED(
      INVALID, "The signed text does not have the name, size and root of a checkpoint."),
  FILE_TOO_LARGE(TOO_LARGE, "The file is too large to be a receipt or a trust policy."),
  KEY_NAME_MALFORMED(
      INVALID,
      "A log's origin or a key's name is empty, too long, or has a space or plus sign. See"
          + " [public log](../build/public-log.md)."),
  LOG_NOT_TRUSTED(UNPROCESSABLE, "The checkpoint has no signature by a trusted key of the log."),
  NOT_SIGNED(INTERNAL, "Signing a checkpoint of the public log failed."),
  POLICY_MALFORMED(
      INVALID, "The trust policy has an invalid line, or lacks its quorum or witnesses."),
  PROOF_MALFORMED(INVALID, "The file cannot be parsed as a transparency log proof."),
  QUORUM_MISSING(
      UNPROCESSABLE,
      "Fewer trusted witnesses signed the checkpoint than the trust policy requires."),
  SIGNATURE_WRONG(
      UNPROCESSABLE, "A signature on the checkpoint does not match the key that it names."),
  SIGNING_KEY_MALFORMED(
      INVALID, "The file does not contain a valid private key for signing checkpoints."),
  VERIFIER_KEY_MALFORMED(INVALID, "The text is not a valid Ed25519 or ML-DSA-44 verifier key.");

  private final ErrorKind kind;
  private final String meaning;

  TransparencyError(ErrorKind kind, String meaning) {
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

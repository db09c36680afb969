package io.tallystick.participant.signature;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.error.LedgerError;

/** Creates the errors for signed requests; their codes are stable. */
final class SignatureRefusals {
  private static final long RETRY_AFTER_MS = 1_000;

  private SignatureRefusals() {}

  static TallystickException field(ErrorCode code, String field, String value, String rule) {
    return code.field(field, value, TallystickException.NO_ROW, rule);
  }

  static TallystickException missing(String more) {
    String rule =
        "This server accepts only signed requests: Signature and Signature-Input (RFC 9421).";
    return LedgerError.SIGNATURE_MISSING.error(more.isEmpty() ? rule : rule + " " + more);
  }

  static TallystickException malformed(String field, String rule) {
    return field(LedgerError.SIGNATURE_MALFORMED, field, null, rule);
  }

  static TallystickException noncesFull() {
    return LedgerError.NONCES_FULL.retry(
        "Too many nonces were used recently; slow down, or send more rows in each request.",
        RETRY_AFTER_MS);
  }
}

package io.tallystick.ledger.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.TOO_MANY;
import static io.tallystick.base.ErrorKind.UNAUTHENTICATED;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/**
 * The errors of signatures, certificates and the ledger's state. A refused row has a result
 * instead.
 */
public enum LedgerError implements ErrorCode {
  ALGORITHM_UNSUPPORTED(
      UNAUTHENTICATED,
      "The signature's `alg` does not match the key's type. [Sign](../operate/security/access.md) this request and"
          + " body, with a new nonce."),
  BALANCE_ENTRY_DAMAGED(
      DAMAGED, "The entries of an account's balance history are linked out of order."),
  CERTIFICATE_EXPIRED(
      UNAUTHENTICATED,
      "The client certificate's validity period has ended. Use a valid client certificate for a"
          + " participant's Ed25519 key."),
  CERTIFICATE_KEY_TYPE(
      UNAUTHENTICATED,
      "The client certificate's key is not Ed25519. Use a valid client certificate for a"
          + " participant's Ed25519 key."),
  CERTIFICATE_NOT_YET_VALID(
      UNAUTHENTICATED,
      "The client certificate's validity period has not begun. Use a valid client certificate for"
          + " a participant's Ed25519 key."),
  CERTIFICATE_OF_SERVER(
      UNAUTHENTICATED,
      "The client presented a server's certificate. Use a valid client certificate for a"
          + " participant's Ed25519 key."),
  CERTIFICATE_UNKNOWN(
      UNAUTHENTICATED,
      "The client certificate's key is not registered. Use a valid client certificate for a"
          + " participant's Ed25519 key."),
  CHECKPOINT_UNKNOWN(DAMAGED, "A ledger checkpoint has an unknown version or an invalid layout."),
  DIGEST_MALFORMED(
      UNAUTHENTICATED,
      "`Content-Digest` is not in the form of RFC 9530. [Sign](../operate/security/access.md) this request and"
          + " body, with a new nonce."),
  DIGEST_MISMATCH(
      UNAUTHENTICATED,
      "`Content-Digest` does not match the body. [Sign](../operate/security/access.md) this request and body, with"
          + " a new nonce."),
  DIGEST_MISSING(
      UNAUTHENTICATED,
      "The request lacks a single `Content-Digest` header: [sign](../operate/security/access.md) this request"
          + " and body, with a new nonce."),
  KEY_EXPIRED(UNAUTHENTICATED, "The key's validity period has ended. Use a valid key."),
  KEY_NOT_YET_VALID(UNAUTHENTICATED, "The key's validity period has not begun. Use a valid key."),
  KEY_REVOKED(
      UNAUTHENTICATED, "The request was authenticated with a revoked key. Use a valid key."),
  KEY_UNKNOWN(
      UNAUTHENTICATED, "The signature's `keyid` matches no participant's key. Use a valid key."),
  NONCE_REUSED(
      UNAUTHENTICATED,
      "An earlier request used the same nonce. [Sign](../operate/security/access.md) this request and body, with a"
          + " new nonce."),
  NONCES_FULL(
      TOO_MANY,
      "The node's store of recent nonces is full. Send more rows in each request, slow down, or"
          + " raise [the limit](settings.md)."),
  PARTICIPANT_SUSPENDED(
      UNAUTHENTICATED,
      "The key's participant is suspended, so all its keys are refused. Ask an operator to"
          + " lift the suspension."),
  RECORD_DAMAGED(DAMAGED, "A stored record is invalid, so the ledger cannot replay it."),
  SIGNATURE_COMPONENT_MISSING(
      UNAUTHENTICATED,
      "The signature does not cover a required component. [Sign](../operate/security/access.md) this request and"
          + " body, with a new nonce."),
  SIGNATURE_COMPONENT_UNSUPPORTED(
      UNAUTHENTICATED,
      "The signature covers a component that the server does not support. [Sign](../operate/security/access.md)"
          + " this request and body, with a new nonce."),
  SIGNATURE_FROM_THE_FUTURE(
      UNAUTHENTICATED,
      "The signature's creation time is too far ahead. Compare the clocks; the response has the"
          + " server's time."),
  SIGNATURE_INVALID(
      UNAUTHENTICATED,
      "The signature does not match the request and the key. [Sign](../operate/security/access.md) this request and"
          + " body, with a new nonce."),
  SIGNATURE_MALFORMED(
      UNAUTHENTICATED,
      "`Signature` or `Signature-Input` is not in the required form. [Sign](../operate/security/access.md) this"
          + " request and body, with a new nonce."),
  SIGNATURE_MISSING(
      UNAUTHENTICATED,
      "The server accepts only signed requests. [Sign](../operate/security/access.md) this request and body, with a"
          + " new nonce."),
  SIGNATURE_TOO_OLD(
      UNAUTHENTICATED,
      "The signature is older than allowed, or has expired. Compare the clocks; the response has"
          + " the server's time.");

  private final ErrorKind kind;
  private final String meaning;

  LedgerError(ErrorKind kind, String meaning) {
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

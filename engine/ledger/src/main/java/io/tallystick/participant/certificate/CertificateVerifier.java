package io.tallystick.participant.certificate;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.error.LedgerError;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.MemberDirectory.Holder;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.member.KeyIds;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

/**
 * Authenticates requests by the client certificate of their connection: the sender is the
 * participant that has the certificate's key. Takes about a microsecond. Thread-safe.
 */
public final class CertificateVerifier {

  private static final String FIELD = "client certificate";

  private final MemberDirectory members;
  private final LongSupplier nowNanos;

  /**
   * @param nowNanos clock, nanoseconds since 1970
   */
  public CertificateVerifier(MemberDirectory members, LongSupplier nowNanos) {
    this.members = members;
    this.nowNanos = nowNanos;
  }

  /**
   * Checks a certificate's key type, purpose and validity period, before its key is looked up.
   *
   * @throws TallystickException UNAUTHENTICATED: {@code certificate_key_type}, {@code
   *     certificate_of_server}, {@code certificate_expired}, {@code certificate_not_yet_valid}
   */
  public void check(ClientCertificate certificate) {
    if (!certificate.hasKeyId()) {
      throw refused(
          LedgerError.CERTIFICATE_KEY_TYPE,
          certificate.algorithm(),
          "must have an Ed25519 key, which identifies the participant");
    }
    if (certificate.mayBeServers()) {
      throw refused(
          LedgerError.CERTIFICATE_OF_SERVER,
          KeyIds.text(certificate.keyId()),
          "must be a client certificate (without extended key usage serverAuth, and with a key"
              + " other than this node's): nodes and gateways forward requests of others");
    }
    Instant now = Instant.ofEpochSecond(0, nowNanos.getAsLong());
    if (now.isAfter(certificate.until())) {
      throw refused(
          LedgerError.CERTIFICATE_EXPIRED,
          certificate.until().toString(),
          "must not have expired; the server's time is " + now.truncatedTo(ChronoUnit.SECONDS));
    }
    if (now.isBefore(certificate.from())) {
      throw refused(
          LedgerError.CERTIFICATE_NOT_YET_VALID,
          certificate.from().toString(),
          "must already be valid; the server's time is " + now.truncatedTo(ChronoUnit.SECONDS));
    }
  }

  /**
   * The owner of a certificate.
   *
   * @throws TallystickException UNAUTHENTICATED: as {@link #check}; {@code certificate_unknown}; as
   *     {@link Holder#requireValid}
   */
  public Submitter verify(ClientCertificate certificate) {
    check(certificate);
    Holder holder = members.key(certificate.keyId()).orElseThrow(() -> unknown(certificate));
    long now = nowNanos.getAsLong();
    holder.requireValid(now);
    members.expiries().presented(certificate.keyId(), certificate.until(), now);
    return holder.submitter();
  }

  private static TallystickException unknown(ClientCertificate certificate) {
    return refused(
        LedgerError.CERTIFICATE_UNKNOWN,
        KeyIds.text(certificate.keyId()),
        "the certificate's key, which has this id, must belong to a participant: an administrator"
            + " can add it (POST /v1/participants/{code}/keys)");
  }

  private static TallystickException refused(ErrorCode code, String value, String rule) {
    return code.field(FIELD, value, TallystickException.NO_ROW, rule);
  }
}

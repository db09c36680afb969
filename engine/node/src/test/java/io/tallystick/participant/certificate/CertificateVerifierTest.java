package io.tallystick.participant.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.ledger.member.KeyView;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.SampleMembers;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner of a certificate, and the error codes of invalid ones. */
class CertificateVerifierTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long NOW = SampleMembers.ADDED + 1_000 * SECOND;
  private static final Instant CLOCK = Instant.ofEpochSecond(0, NOW);
  private static final KeyPurposeId CLIENT = KeyPurposeId.id_kp_clientAuth;
  private static final KeyPurposeId SERVER = KeyPurposeId.id_kp_serverAuth;

  @TempDir static Path folder;
  private static TestCertificates certificates;

  private final SigningKey key = SigningKey.generate();
  private final PublicKey publicKey = PublicKeyInfo.of(key.publicKey());

  @BeforeAll
  static void makeCa() throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of());
    certificates = new TestCertificates(folder.resolve("tls"));
  }

  private static ClientCertificate certificate(PublicKey of, KeyPurposeId... usages)
      throws Exception {
    return certificate(of, CLOCK.minusSeconds(60), CLOCK.plusSeconds(60), usages);
  }

  private static ClientCertificate certificate(
      PublicKey of, Instant from, Instant until, KeyPurposeId... usages) throws Exception {
    return ClientCertificate.of(certificates.of(of, from, until, usages), null);
  }

  private KeyView registered(long from, long until, boolean revoked) {
    return SampleMembers.key(7, key, Roles.SUBMIT, from, until, revoked);
  }

  private String verified(ClientCertificate certificate) {
    return verified(certificate, false, registered(SampleMembers.ADDED, 0, false));
  }

  /** The authenticated submitter, or the code of the refusal. */
  private static String verified(
      ClientCertificate certificate, boolean suspended, KeyView... keys) {
    CertificateVerifier verifier =
        new CertificateVerifier(
            SampleMembers.directory(SampleMembers.participant(suspended), keys), () -> NOW);
    try {
      return verifier.verify(certificate).toString();
    } catch (TallystickException refused) {
      assertThat(refused.kind()).isEqualTo(ErrorKind.UNAUTHENTICATED);
      return refused.code();
    }
  }

  @Test
  void aCertificateIsTheParticipantsThatHasItsKeyWhateverItIsCalled() throws Exception {
    String bank = "bank-a by key " + KeyIds.text(key.id());
    assertThat(verified(certificate(publicKey, CLIENT))).isEqualTo(bank);
    assertThat(verified(certificate(publicKey))).as("for any use").isEqualTo(bank);
    assertThat(verified(certificate(PublicKeyInfo.of(SigningKey.generate().publicKey()), CLIENT)))
        .isEqualTo("certificate_unknown");
  }

  @Test
  void anOldCertificateIsReportedUntilADayAfterItsLastUse() throws Exception {
    MemberDirectory members =
        SampleMembers.directory(
            SampleMembers.participant(false), registered(SampleMembers.ADDED, 0, false));
    AtomicLong now = new AtomicLong(NOW);
    CertificateVerifier verifier = new CertificateVerifier(members, now::get);
    Instant soon = CLOCK.plus(Duration.ofDays(10));
    Instant later = CLOCK.plus(Duration.ofDays(365));
    ClientCertificate old = certificate(publicKey, CLOCK, soon, CLIENT);
    ClientCertificate renewed = certificate(publicKey, CLOCK, later, CLIENT);

    for (ClientCertificate shown : List.of(renewed, old, old, renewed)) {
      now.addAndGet(Duration.ofHours(23).toNanos());
      verifier.verify(shown);
    }
    assertThat(members.expiries().ofCertificates(now.get())).isEqualTo(Map.of(1, soon));

    now.addAndGet(Duration.ofHours(1).toNanos());
    assertThat(members.expiries().ofCertificates(now.get())).isEmpty();
    verifier.verify(renewed);
    assertThat(members.expiries().ofCertificates(now.get())).isEqualTo(Map.of(1, later));
  }

  @Test
  void aKeyOfAnotherKindIsNobodys() throws Exception {
    for (String kind : List.of("RSA", "EC", "Ed448")) {
      ClientCertificate other = certificate(TestCertificates.keys(kind).getPublic(), CLIENT);
      assertThat(verified(other)).as(kind).isEqualTo("certificate_key_type");
      assertThat(other.algorithm()).isEqualTo(kind);
    }
  }

  @Test
  void itHoldsAsLongAsItSaysByTheNodesClockAndNotAMomentLonger() throws Exception {
    Instant before = CLOCK.minusSeconds(10);
    Instant after = CLOCK.plusSeconds(10);
    assertThat(verified(certificate(publicKey, before, CLOCK, CLIENT))).startsWith("bank-a");
    assertThat(verified(certificate(publicKey, CLOCK, after, CLIENT))).startsWith("bank-a");
    assertThat(verified(certificate(publicKey, before, CLOCK.minusSeconds(1), CLIENT)))
        .isEqualTo("certificate_expired");
    assertThat(verified(certificate(publicKey, CLOCK.plusSeconds(1), after, CLIENT)))
        .isEqualTo("certificate_not_yet_valid");
  }

  @Test
  void whatMayBeANodesCertificateIsNoParticipants() throws Exception {
    assertThat(verified(certificate(publicKey, SERVER))).isEqualTo("certificate_of_server");
    assertThat(verified(certificate(publicKey, CLIENT, SERVER))).isEqualTo("certificate_of_server");
    Certificate[] own = {certificates.of(publicKey)};
    ClientCertificate ownKey =
        ClientCertificate.of(
            certificates.of(publicKey, CLOCK.minusSeconds(9), CLOCK.plusSeconds(9), CLIENT), own);
    assertThat(verified(ownKey)).as("the node's own key").isEqualTo("certificate_of_server");
  }

  @Test
  void whatBecameOfTheKeyIsToldAsToWhoeverSigns() throws Exception {
    ClientCertificate shown = certificate(publicKey, CLIENT);
    long added = SampleMembers.ADDED;
    assertThat(verified(shown, false, registered(added, NOW - 1, true))).isEqualTo("key_revoked");
    assertThat(verified(shown, false, registered(added, NOW, false))).isEqualTo("key_expired");
    assertThat(verified(shown, false, registered(NOW + 1, 0, false)))
        .isEqualTo("key_not_yet_valid");
    assertThat(verified(shown, true, registered(added, 0, false)))
        .isEqualTo("participant_suspended");
    assertThat(verified(shown, false, registered(added, NOW + 1, true))).startsWith("bank-a");
  }
}

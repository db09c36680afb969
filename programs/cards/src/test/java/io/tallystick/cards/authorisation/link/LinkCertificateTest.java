package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.config.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LinkCertificateTest {
  private final Issuing issuing = new Issuing();

  /** Folders of certificates from one CA. The first is the acceptor's. */
  private List<Path> made;

  @BeforeEach
  void makeCertificates(@TempDir Path folder) {
    made = DevCertificates.withShortKeys().make(folder, 2, List.of());
  }

  @AfterEach
  void stop() {
    issuing.close();
  }

  @Test
  void aMemberUsesBothCertificatesUntilTheOldRowIsDeleted() throws Exception {
    String old = HexFormat.of().formatHex(digest(1));
    String next = HexFormat.of().formatHex(digest(2));
    issuing.play("table LINKS A," + old + ",/A," + next + ",; card 9000 0 0");
    Acceptor acceptor = start();
    try (Switch before = overTls(acceptor, made.get(1));
        Switch after = overTls(acceptor, made.get(2))) {
      assertThat(List.of(before.manage("001"), after.manage("001"))).containsOnly("00");
      assertThat(before.send("0100", Switch.purchase(1, 5))).containsEntry(39, "00");
      assertThat(after.send("0100", Switch.purchase(1, 5))).as("a repeat").containsEntry(39, "00");
      assertThat(issuing.directory.peerExpiries()).containsOnlyKeys(old, next);

      issuing.play("table LINKS A," + next + ",; card 9000 5 0");
      assertThat(before.send("0100", Switch.purchase(2, 5))).containsEntry(39, "58");
      assertThat(after.send("0100", Switch.purchase(2, 5))).containsEntry(39, "00");
      assertThat(issuing.directory.peerExpiries())
          .isEqualTo(Map.of(next, certificate(2).getNotAfter().toInstant()));
    }
  }

  @Test
  void aCertificateSpeaksOnlyForItsOwnMembers() throws Exception {
    String fingerprint = HexFormat.ofDelimiter(":").withUpperCase().formatHex(digest(1));
    issuing.play("table LINKS A," + fingerprint + ",/C,,; card 9000 0 0");
    Acceptor acceptor = start();
    try (Switch link = overTls(acceptor, made.get(1));
        Switch stranger = overTls(acceptor, made.get(2))) {
      assertThat(link.manage("001")).isEqualTo("00");
      Map<Integer, String> request = Switch.purchase(1, 5);
      assertThat(link.send("0100", request)).containsEntry(39, "00");
      request.put(32, "378282");
      assertThat(link.send("0100", request)).containsEntry(39, "58");
      assertThatThrownBy(() -> stranger.manage("001")).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> issuing.connect(acceptor).send("0100", request))
          .isInstanceOf(IOException.class);
    }
    await().until(() -> issuing.log.contains("closed: no TLS handshake: the peer sent plain text"));
  }

  private static Switch overTls(Acceptor acceptor, Path certificates) throws IOException {
    return new Switch(
        ClientTls.of(certificates)
            .getSocketFactory()
            .createSocket(acceptor.address().getAddress(), acceptor.address().getPort()));
  }

  private Acceptor start() {
    Path own = made.get(0);
    ServerTls tls =
        new ServerTls(
            new NodeSettings.Tls(
                own.resolve("tls.crt"),
                own.resolve("tls.key"),
                Optional.of(own.resolve("ca.crt"))));
    return issuing.start(
        issuing.ledger,
        new Acceptor.Settings(
            Acceptor.Settings.onLoopback().address(),
            Optional.of(tls),
            Duration.ofHours(1),
            Acceptor.DEADLINE));
  }

  private X509Certificate certificate(int number) {
    return PemFiles.certificates(made.get(number).resolve("tls.crt")).get(0);
  }

  private byte[] digest(int number) throws GeneralSecurityException {
    return MessageDigest.getInstance("SHA-256").digest(certificate(number).getEncoded());
  }
}

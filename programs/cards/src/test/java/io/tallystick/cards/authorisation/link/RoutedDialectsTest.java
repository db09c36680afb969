package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.cards.authorisation.link.BankHost.Speech;
import io.tallystick.cards.authorisation.routed.log.InMemoryCardNumbers;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.config.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An acquirer reaches an issuer of another dialect. Both are built on j8583. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RoutedDialectsTest {
  /** An odd number of digits, which BCD must pad. */
  private static final String CARD = "378282246310005";

  private static final String CRYPTOGRAM = "9F26080D15253D0A85FF00";
  private static final String ISSUER_AUTHENTICATION = "910A0D15253D0A85FF003030";

  /** Of the acceptor, the acquirer and the issuer. */
  private List<Path> certificates;

  @BeforeAll
  void makeCertificates(@TempDir Path folder) throws IOException, GeneralSecurityException {
    certificates = DevCertificates.withShortKeys().make(folder, 2, List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "BCD,ASCII",
    "ASCII,BCD_EBCDIC",
    "BCD_EBCDIC,EBCDIC",
    "EBCDIC,BINARY_BITMAP",
    "BINARY_BITMAP,BCD"
  })
  void aRequestItsAnswerAndItsReversalAreTranscoded(Speech ofAcquirer, Speech ofIssuer)
      throws IOException, GeneralSecurityException {
    try (Issuing issuing = new Issuing()) {
      Acceptor acceptor = start(issuing, ofAcquirer, ofIssuer);
      try (BankHost acquirer = connect(acceptor, certificates.get(1), ofAcquirer);
          BankHost issuer = connect(acceptor, certificates.get(2), ofIssuer)) {
        issuer.signOn("378282");
        acquirer.signOn("541333");
        await().until(() -> issuing.log.contains("serves the issuer C"));

        Map<Integer, String> unchanged =
            Map.of(
                2,
                CARD,
                4,
                "000000000500",
                23,
                "001",
                35,
                CARD + "=2912201",
                43,
                "%-40s".formatted("Café [Müller]!"),
                55,
                CRYPTOGRAM);
        Map<Integer, String> request = Switch.purchase(1, 500);
        request.putAll(unchanged);
        request.put(32, "00000541333");
        request.remove(14);
        acquirer.write("0100", request);
        Map<Integer, String> forwarded = issuer.read();
        assertThat(forwarded)
            .containsAllEntriesOf(unchanged)
            .doesNotContainKey(14)
            .containsEntry(119, "000000")
            .containsEntry(32, "541333");

        String networkId = forwarded.get(ofIssuer.networkId);
        Map<Integer, String> decision = Map.of(38, "AB12CD", 39, "00", 55, ISSUER_AUTHENTICATION);
        Map<Integer, String> answer = new TreeMap<>(forwarded);
        answer.keySet().retainAll(List.of(4, 11, 32, 37, 49, ofIssuer.networkId));
        answer.putAll(decision);
        issuer.write("0110", answer);
        assertThat(acquirer.read())
            .containsAllEntriesOf(decision)
            .containsEntry(ofAcquirer.networkId, networkId);

        request.putAll(Map.of(11, "2", 90, "0100000001122118000000000541333" + "0".repeat(11)));
        assertThat(acquirer.send("0400", request)).containsEntry(39, "00");
        Map<Integer, String> reversal = issuer.read();
        assertThat(reversal).containsEntry(2, CARD).containsEntry(ofIssuer.networkId, networkId);
        assertThat(reversal.get(90)).startsWith("0100" + forwarded.get(11));
      }
    }
  }

  private Acceptor start(Issuing issuing, Speech ofAcquirer, Speech ofIssuer)
      throws IOException, GeneralSecurityException {
    Clearer.load(
        issuing.ledger,
        Map.of(
            TableName.BINS,
            TableSamples.BINS.replace("378282,C,CREDIT,DE", "378282,C,CREDIT,DE,yes"),
            TableName.LINKS,
            "A,%s,,acquirer,%s\nC,%s,,issuer,%s"
                .formatted(
                    fingerprint(certificates.get(1)),
                    ofAcquirer.settings,
                    fingerprint(certificates.get(2)),
                    ofIssuer.settings)));
    issuing.directory.refresh();
    Path own = certificates.get(0);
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
                Duration.ofSeconds(20))
            .routing(new InMemoryCardNumbers(issuing.clock)));
  }

  private static String fingerprint(Path folder) throws IOException, GeneralSecurityException {
    byte[] certificate = PemFiles.certificates(folder.resolve("tls.crt")).get(0).getEncoded();
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
  }

  private static BankHost connect(Acceptor acceptor, Path folder, Speech speech)
      throws IOException {
    return new BankHost(
        ClientTls.of(folder)
            .getSocketFactory()
            .createSocket(acceptor.address().getAddress(), acceptor.address().getPort()),
        speech);
  }
}

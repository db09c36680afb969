package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.process.Ports;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.participant.certificate.TestCertificates;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SignedClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only tests whose nodes warm up. */
@Tag("ci")
class WarmUpTest {
  @TempDir Path folder;
  private Path temporary;

  @BeforeEach
  void createTemporaryFolder() throws IOException {
    temporary = Files.createDirectory(folder.resolve("tmp"));
  }

  private Running start(String duration, String javaOptions, Object... more) {
    Stream<Object> words =
        Stream.of("start", "--without-cassandra", "--port", 0, "--data", folder.resolve("data"));
    String options = " -XX:TieredStopAtLevel=4 -Djava.io.tmpdir=" + temporary + " " + javaOptions;
    return Launcher.in(folder)
        .with("TALLYSTICK_WARM_UP", duration)
        .with("TALLYSTICK_JAVA_OPTS", Launcher.JAVA_OPTIONS + options)
        .start(Stream.concat(words, Stream.of(more)).toArray());
  }

  private String[] warmUpFolders() {
    return temporary.toFile().list((parent, name) -> name.startsWith("tallystick-warm-up-"));
  }

  /** The real node would refuse an archive that another ledger has written to. */
  @Test
  void theNodeStartsWithNoTraceOfItsWarmUp() throws Exception {
    SigningKey key = SigningKey.generate();
    Path archive = folder.resolve("archive");
    String settings =
        "-Dtallystick.security.mode=signed -Dtallystick.security.operator-key=%s -Dtallystick.archive.folder=%s"
            .formatted(PublicKeyText.write(key.publicKey()), archive);
    try (Running node = start("1ms", settings)) {
      URI url = URI.create(node.awaitOutput("Listening on (\\S+)").group(1));
      assertThat(node.err()).containsPattern("warmed up with [1-9]\\d* requests");
      assertThat(warmUpFolders()).isEmpty();
      SignedClient operator = new SignedClient(url, key);
      assertThat(operator.get("/v1/status").body()).contains("\"records\":2,\"accounts\":0,");
      assertThat(operator.get("/metrics").body())
          .contains("tallystick_transfers_total{result=\"created\"} 0.0")
          .contains("tallystick_warmed_up 1.0")
          .doesNotContain("method=\"POST\"");
    }
  }

  /** The warm-up fails unless its node accepts both its signatures and its certificate. */
  @Test
  void itUsesTlsAndClientCertificatesWithKeysOfItsOwn() throws Exception {
    SigningKey key = SigningKey.generate();
    Path tls = folder.resolve("tls");
    Path own = DevCertificates.withShortKeys().make(tls, 1, List.of()).get(0);
    SSLContext caller =
        ClientTls.of(new TestCertificates(tls).folder(tls.resolve("operator"), key));
    String settings =
        Stream.of(
                "security.mode=signed",
                "security.operator-key=" + PublicKeyText.write(key.publicKey()),
                "security.client-certificates=on",
                "http.tls.enabled=true",
                "http.tls.certificate=" + own.resolve("tls.crt"),
                "http.tls.key=" + own.resolve("tls.key"),
                "http.tls.client-ca=" + own.resolve("ca.crt"))
            .collect(Collectors.joining(" -Dtallystick.", "-Dtallystick.", ""));
    try (Running node = start("1ms", settings)) {
      URI url = URI.create(node.awaitOutput("Listening on (\\S+)").group(1));
      assertThat(node.err()).containsPattern("warmed up with [1-9]\\d* requests over TLS");
      assertThat(warmUpFolders()).isEmpty();
      try (LedgerClient operator =
          LedgerClient.connect(ClientOptions.of(url).byCertificate(caller))) {
        // The first operator and its key are the only records.
        assertThat(operator.api().get("/v1/status").path("records").asInt()).isEqualTo(2);
      }
    }
  }

  /** Three nodes could not bind the real node's port, which a system property names. */
  @Test
  void aClustersNodeWarmsUpWithAClusterThatSharesNothingWithIt() throws Exception {
    Path own = DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of()).get(0);
    Path config =
        Files.writeString(
            folder.resolve("node.conf"), "include classpath(\"tallystick-tls.conf\")");
    int port = Ports.freeRange(0, 2);
    String options =
        "-Xmx512m -Dtallystick-tls.folder=%s -Dakka.remote.artery.bind.port=%s"
            .formatted(own, port);
    String peers = "1=127.0.0.1:%s,2=127.0.0.1:%s".formatted(port, port + 1);
    try (Running node = start("1ms", options, "--config", config, "--node", 1, "--peers", peers)) {
      node.awaitOutput("waiting for the nodes");
      assertThat(node.err())
          .containsPattern("warmed up with \\d+ requests over TLS to 3 nodes")
          .doesNotContain("leads term");
      assertThat(warmUpFolders()).isEmpty();
    }
  }

  @Test
  void aSignalEndsTheWarmUpAndRemovesItsFolder() {
    try (Running node = start("60s", "")) {
      node.awaitOutput("warming up");
      Awaitility.await().forever().until(() -> warmUpFolders().length == 1 || !node.isAlive());
      assertThat(node.stop().out()).doesNotContain("Listening on");
      assertThat(warmUpFolders()).isEmpty();
      assertThat(folder.resolve("data")).doesNotExist();
    }
  }
}

package io.tallystick.storage.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retries and credentials, against stand-ins on loopback for S3 and for a container's role. */
class S3AccessTest {
  private static final byte[] PACK = "the bytes of a pack".getBytes(StandardCharsets.US_ASCII);

  private final Queue<String> script = new ConcurrentLinkedQueue<>();
  private final List<String> signers = new CopyOnWriteArrayList<>();
  private final List<Long> pauses = new CopyOnWriteArrayList<>();
  private final AtomicInteger issued = new AtomicInteger();
  private HttpServer server;
  private Map<String, String> properties;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/bucket", this::serveObject);
    server.createContext("/role", this::serveRole);
    server.start();
    // The chain must end at the stand-in, whatever this machine has.
    properties =
        Map.of(
            "aws.disableEc2Metadata",
            "true",
            "aws.containerCredentialsFullUri",
            endpoint() + "/role",
            "aws.sharedCredentialsFile",
            home.resolve("credentials").toString(),
            "aws.configFile",
            home.resolve("config").toString());
    properties.forEach(System::setProperty);
  }

  @AfterEach
  void stop() {
    properties.keySet().forEach(System::clearProperty);
    server.stop(0);
  }

  private String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serveObject(HttpExchange exchange) throws IOException {
    String signature = exchange.getRequestHeaders().getFirst("Authorization");
    signers.add(signature.replaceAll(".*Credential=([^/]+)/.*", "$1"));
    String step = script.isEmpty() ? "whole" : script.remove();
    if (step.equals("denied")) {
      exchange.sendResponseHeaders(403, -1);
    } else if (step.equals("error")) {
      exchange.sendResponseHeaders(500, -1);
    } else {
      exchange.sendResponseHeaders(200, PACK.length);
      exchange.getResponseBody().write(PACK, 0, step.equals("cut") ? 5 : PACK.length);
      exchange.getResponseBody().flush();
    }
    // Throws after a cut, which makes the server drop the connection.
    exchange.getResponseBody().close();
  }

  /** Credentials that are about to expire. */
  private void serveRole(HttpExchange exchange) throws IOException {
    byte[] body =
        """
        {"AccessKeyId":"role-%d","SecretAccessKey":"s","Token":"t","Expiration":"%s"}
        """
            .formatted(issued.incrementAndGet(), Instant.now().plusSeconds(30))
            .getBytes(StandardCharsets.US_ASCII);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private PackStore open(String key, boolean usesChain) {
    NodeSettings.S3 settings =
        new NodeSettings.S3(endpoint(), "us-east-1", key, key, "", usesChain);
    return new ArchiveSource(S3Packs.open("s3://bucket/ledger", settings), pauses::add);
  }

  @Test
  void everyAnsweredRequestCountsForItsThread() {
    NodeSettings.S3 settings = new NodeSettings.S3(endpoint(), "us-east-1", "k", "s", "", false);
    script.addAll(List.of("error", "whole", "denied"));
    try (S3Packs packs = S3Packs.open("s3://bucket/ledger", settings)) {
      assertThat(packs.read(1)).isPresent();
      assertThat(packs.requestsOfThisThread()).as("with the SDK's retry").isEqualTo(2);
      assertThatThrownBy(() -> packs.add(2, PACK)).hasMessageContaining("is unavailable");
      assertThat(packs.requestsOfThisThread()).isEqualTo(signers.size()).isEqualTo(3);
      assertThat(
              CompletableFuture.supplyAsync(
                      packs::requestsOfThisThread, task -> new Thread(task).start())
                  .join())
          .isZero();
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cut                                 | true  | 250
          cut cut cut                         | true  | 1750
          cut cut cut cut cut cut cut cut cut | false | 63750
          denied                              | false | 0
          """)
  void aBrokenDownloadIsRepeatedForAMinuteButARefusalIsNot(
      String responses, boolean isRead, long pausedMs) {
    try (PackStore packs = open("fixed", false)) {
      packs.read(1);
      script.addAll(List.of(responses.split(" ")));
      if (isRead) {
        assertThat(packs.read(2)).hasValue(PACK);
      } else {
        assertThatThrownBy(() -> packs.read(2)).hasMessageContaining("is unavailable");
      }
      assertThat(pauses.stream().mapToLong(ms -> ms).sum()).isEqualTo(pausedMs);
    }
  }

  @Test
  void theProviderChainIsAskedOnlyIfChosenAndThenAgainBeforeExpiry() {
    assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null, "the chain prefers the environment");
    assertThatThrownBy(() -> open("", false)).hasMessageContaining("archive.s3.provider-chain");
    try (PackStore packs = open("fixed", false)) {
      packs.read(1);
    }
    assertThat(issued).hasValue(0);
    try (PackStore packs = open("", true)) {
      packs.read(1);
      packs.read(2);
    }
    assertThat(signers).hasSize(3).doesNotHaveDuplicates().startsWith("fixed");
    assertThat(signers.subList(1, 3)).allMatch(key -> key.startsWith("role-"));
  }
}

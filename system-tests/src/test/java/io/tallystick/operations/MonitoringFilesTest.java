package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.BuildVersion;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.node.RunningMirror;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The shipped alert rules and dashboard, against the metrics of a real node with every feature, and
 * its mirror.
 */
@Tag("cluster")
class MonitoringFilesTest {
  /** Those of programs are checked in {@code CommandsOnNodeTest}. */
  private static final Pattern METRIC =
      Pattern.compile("\\b(tallystick|jvm|process|system)_(?!program_)[a-z_]+");

  @TempDir static Path folder;
  private static String leader;
  private static String follower;
  private static String mirror;

  @BeforeAll
  static void scrape() throws Exception {
    Path tls = folder.resolve("tls");
    DevCertificates.withShortKeys().make(tls, 2, List.of());
    TestNode.command("log", "key", "create", folder.toString(), "--origin", "example.com/main")
        .ok();
    NoteKey witness =
        NoteKey.create(
            "witness.example.com", SignatureType.COSIGNATURE_ED25519, new SecureRandom());
    Path witnesses =
        Files.writeString(
            folder.resolve("witnesses.txt"),
            "witness w " + witness.verifier() + " http://127.0.0.1:" + FreePorts.next() + "\n");
    Path config =
        Files.writeString(
            folder.resolve("node.conf"),
            "include classpath(\"tallystick-tls.conf\")\ninclude required(file(\"%s\"))\ntallystick-tls.folder = \"%s\"\n"
                .formatted(folder.resolve("log.conf"), tls.resolve("node-1")));
    HttpClient https =
        HttpClient.newBuilder().sslContext(ClientTls.of(tls.resolve("client"))).build();
    Keyspace journal = SharedCassandra.keyspace();
    try (TestCluster group =
        TestCluster.embed(
            folder,
            2,
            (number, node) ->
                node.config(config)
                    .http(https)
                    .journal(journal)
                    .set("cassandra.datacenter", "datacenter1")
                    .set("log.witnesses", witnesses)
                    .set(unreachableCopy())
                    .set("archive.folder", folder.resolve("archive-" + number)))) {
      int leads = group.awaitLeader();
      TestNode node = group.node(leads);
      Payments.openAccounts(node);
      Payments.pay(node, 1, 3);
      node.post("/v1/transfers", SignedBanks.transfer("t-9", "a", "nowhere"));
      node.get("/v1/transfers/missing");
      leader = node.get("/metrics").body();
      follower = group.node(3 - leads).get("/metrics").body();
    }
    mirror = scrapeMirror(folder.resolve("archive-1"));
  }

  private static String scrapeMirror(Path archive) throws Exception {
    int port = FreePorts.next();
    Path config =
        Files.writeString(folder.resolve("mirror.conf"), "tallystick.http.health-port = " + port);
    MirrorOptions options =
        new MirrorOptions(
            folder.resolve("mirror"), Optional.of(archive.toString()), Optional.of(config));
    try (RunningMirror running = new EmbeddedLauncher().mirror(options, step -> {})) {
      assertThat(running.archive()).isEqualTo(archive.toString());
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build();
      return TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  /** The copy's metric exists even while no store answers. */
  private static Map<String, String> unreachableCopy() {
    return Map.of(
        "archive.copy",
        "s3://bucket/ledger",
        "archive.s3.endpoint",
        "http://127.0.0.1:" + FreePorts.next(),
        "archive.s3.access-key-id",
        "test",
        "archive.s3.secret-access-key",
        "test");
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus-alerts.yml", "grafana-dashboard.json"})
  void aShippedFileNamesOnlyMetricsThatExist(String file) throws IOException {
    Set<String> exposed = names((leader + mirror).replaceAll("(?m)^#.*", ""));

    assertThat(names(Files.readString(Launcher.PACKAGE.resolve("conf").resolve(file))))
        .isNotEmpty()
        .isSubsetOf(exposed);
  }

  private static Set<String> names(String text) {
    return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  @Test
  void theDashboardIsJson() throws IOException {
    assertThat(
            new ObjectMapper()
                .readTree(Launcher.PACKAGE.resolve("conf/grafana-dashboard.json").toFile())
                .path("panels"))
        .isNotEmpty()
        .allSatisfy(panel -> assertThat(panel.path("targets")).isNotEmpty());
  }

  private static double sum(String series) {
    return (leader + follower)
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  @Test
  void theSumOverAGroupCountsEachResultOnce() {
    assertThat(sum("tallystick_transfers_total{result=\"created\"}")).isEqualTo(3);
    assertThat(sum("tallystick_transfers_total{result=\"credit_account_not_found\"}")).isEqualTo(1);
  }

  @Test
  void theLabelsAreThoseThatTheRulesUse() {
    assertThat(leader)
        .contains(
            "tallystick_role{role=\"leader\"}", "tallystick_log_fsync_seconds_bucket{le=\"0.01\"}")
        .contains(
            "tallystick_cassandra_info{cassandra_datacenter=\"datacenter1\",consistency=\"LOCAL_QUORUM\",serial_consistency=\"LOCAL_SERIAL\"}")
        .contains("tallystick_build_info{commit=\"" + BuildVersion.commit() + "\",version=")
        .contains("tallystick_http_requests_seconds_bucket{method=\"POST\",path=\"/v1/transfers\"");
    for (String use : List.of("http", "remoting")) {
      assertThat(sum("tallystick_certificate_expiry_time_seconds{use=\"" + use + "\"}") / 2)
          .isCloseTo(
              (double) Instant.now().plus(DevCertificates.VALID).getEpochSecond(),
              Offset.offset(86_400.0));
    }
  }
}

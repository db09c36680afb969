package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs a node without Cassandra on a folder, with small files, and reads and copies its data. */
public final class NodeFixture {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private NodeFixture() {}

  /** Log files of 9 MiB, no empty batches, a checkpoint after this many MiB of log. */
  public static NodeSettings settings(int checkpointMib) {
    return settings(checkpointMib, "");
  }

  /** The same, with additional settings. */
  public static NodeSettings settings(int checkpointMib, String more) {
    return NodeSettings.of(
        ConfigFactory.parseString(
                """
                tallystick {
                  log.segment-bytes = 9 MiB
                  store { index-entries-max = 262144, checkpoint-log-bytes = %d MiB }
                  journal.unit-age-max = 60s
                  %s
                }
                """
                    .formatted(checkpointMib, more))
            .withFallback(ConfigFactory.load("tallystick")));
  }

  public static TestNode start(Path data, NodeSettings settings) {
    return TestNode.in(data).embed(settings);
  }

  /** Contents of a node as visible to clients and verifiers; the hash is that of one height. */
  public record Holdings(String hash, String alice, String bob) {}

  /** Starts and stops a node on the folder, then verifies the folder. */
  public static Holdings holdings(Path data, NodeSettings settings, long height) throws Exception {
    String alice;
    String bob;
    try (TestNode node = start(data, settings)) {
      alice = account(node.url(), "alice");
      bob = account(node.url(), "bob");
    }
    VerifyReport report = verify(data, null);
    assertThat(report.damages()).isEmpty();
    try (SealedBatchStore store =
        SealedBatchStore.openForReading(
            new NodeFolder(data).segments(), BatchLinks.settings(), FileAccess.standard())) {
      return new Holdings(HexFormat.of().formatHex(store.readHash(height)), alice, bob);
    }
  }

  /** Without the height of the read, because a start may close a journal unit. */
  private static String account(URI url, String name) throws Exception {
    return get(url, "/v1/accounts/" + name).replaceAll(",\"height\":\\d+", "");
  }

  public static VerifyReport verify(Path data, KnownBatch expected) {
    return new EmbeddedLauncher()
        .verify(
            new VerifyOptions(data, expected, CassandraChoice.none()),
            (stage, height, last, records) -> {});
  }

  /** Declares EUR and two accounts: heights 1 and 2. */
  public static void begin(URI url) throws Exception {
    assertThat(post(url, "/v1/ledgers", "{\"code\":\"EUR\",\"scale\":2}")).contains("created");
    assertThat(
            post(
                url,
                "/v1/accounts",
                "[{\"id\":\"alice\",\"ledger\":\"EUR\",\"code\":1},"
                    + "{\"id\":\"bob\",\"ledger\":\"EUR\",\"code\":1}]"))
        .contains("created");
  }

  /** Submits one batch of transfers of 1 each, with ids from {@code first} on. */
  public static String transfers(URI url, int first, int rows) throws Exception {
    StringBuilder body = new StringBuilder("[");
    for (int i = 0; i < rows; i++) {
      body.append(i == 0 ? "" : ",")
          .append("{\"id\":\"t-")
          .append(first + i)
          .append(
              "\",\"debit_account_id\":\"alice\",\"credit_account_id\":\"bob\",\"amount\":\"1\","
                  + "\"ledger\":\"EUR\",\"code\":1}");
    }
    String answer = post(url, "/v1/transfers", body.append(']').toString());
    assertThat(answer).contains("\"result\":");
    return answer;
  }

  public static String get(URI url, String path) throws Exception {
    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(url.resolve(path)).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }

  public static String post(URI url, String path, String json) throws Exception {
    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(url.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  /** Removes the newest sealed batches, like a power loss before they were synced. */
  public static void cutSegments(Path data, long height) {
    try (SealedBatchStore store =
        SealedBatchStore.open(
            new NodeFolder(data).segments(),
            BatchLinks.settings(),
            BatchLinks.CHECK,
            1,
            FileAccess.standard())) {
      store.truncateTo(height);
    }
  }

  /** Writes a checkpoint of all stored batches; the newest is in that entry of the log. */
  public static void checkpoint(Path data, NodeSettings settings, long logIndex) {
    try (LocalStore store = store(data, settings)) {
      store.replayStored(logIndex);
      store.checkpointNow(store.newest());
    }
  }

  /** The files of a stopped node. */
  public static LocalStore store(Path data, NodeSettings settings) {
    NodeFolder folder = new NodeFolder(data);
    GroupIdentity identity =
        GroupIdentity.read(FileAccess.standard(), folder.identity()).orElseThrow();
    return LocalStore.open(folder, settings, identity, problem -> {});
  }

  public static void copyTree(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Path target = to.resolve(from.relativize(each).toString());
        if (Files.isDirectory(each)) {
          Files.createDirectories(target);
        } else {
          Files.copy(each, target);
        }
      }
    }
  }

  /** Every file and folder within one, with a hash of its bytes. */
  public static Map<Path, Integer> contents(Path folder) throws IOException {
    Map<Path, Integer> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path path : all.toList()) {
        contents.put(
            path,
            Files.isDirectory(path) ? 0 : java.util.Arrays.hashCode(Files.readAllBytes(path)));
      }
    }
    return contents;
  }

  /** Every log file in a folder with its hash, to verify that nothing changed. */
  public static List<String> fingerprint(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(each -> each.getFileName().toString().startsWith("segment-"))
          .sorted()
          .map(
              each -> {
                try {
                  return folder.relativize(each)
                      + " "
                      + java.util.Arrays.hashCode(Files.readAllBytes(each));
                } catch (IOException e) {
                  throw new java.io.UncheckedIOException(e);
                }
              })
          .toList();
    }
  }
}

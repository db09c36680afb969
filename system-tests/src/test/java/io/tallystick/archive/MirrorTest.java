package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.batch.BatchHeader;
import io.tallystick.node.RunningMirror;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.archive.PackWriter;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.recovery.mirror.MirrorFiles;
import io.tallystick.recovery.mirror.MirrorState;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror of a single node's archive, and its promotion. */
@Tag("ci")
class MirrorTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir Path folder;
  private Path archive;
  private Path data;
  private Path config;
  private final int healthPort = FreePorts.next();

  @BeforeEach
  void openAccounts() throws Exception {
    archive = folder.resolve("archive");
    data = folder.resolve("mirror");
    config =
        Files.writeString(
            folder.resolve("second.conf"),
            """
            tallystick.http.health-port = %d
            tallystick.archive { folder = "%s", interval = 100ms }
            """
                .formatted(healthPort, folder.resolve("second-archive")));
    try (TestNode node = first()) {
      node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      node.create("/v1/accounts", "{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}");
      node.create(
          "/v1/accounts",
          "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}");
      String policy = "{\"version\":0,\"transfer_max\":\"100\"}";
      assertThat(node.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);
    }
  }

  private TestNode first() {
    return TestNode.in(folder.resolve("first"))
        .set("archive.folder", archive)
        .set("archive.interval", "100ms")
        .embed();
  }

  private static String pay(TestNode node, String id, int amount) throws Exception {
    String transfer =
        """
        {"id":"%s","debit_account_id":"vault","credit_account_id":"b","amount":"%d","ledger":"EUR","code":1}
        """;
    return node.post("/v1/transfers", transfer.formatted(id, amount)).body();
  }

  /** Returns the number of the newest pack. */
  private long settle(String id) throws Exception {
    try (TestNode node = first()) {
      assertThat(pay(node, id, 5)).contains("created");
    }
    return packs().newest();
  }

  private PackFolder packs() {
    return new PackFolder(archive, FileAccess.standard());
  }

  private RunningMirror mirror() {
    return new EmbeddedLauncher()
        .mirror(
            new MirrorOptions(data, Optional.of(archive.toString()), Optional.of(config)),
            step -> {});
  }

  private MirrorState state() {
    return new MirrorFiles(new NodeFolder(data)).state().orElseThrow();
  }

  private void awaitPack(long number) {
    await().atMost(PATIENCE).until(() -> state().pack().number() == number);
  }

  private void catchUp() {
    try (RunningMirror running = mirror()) {
      assertThat(running.archive()).startsWith(archive.toString());
      awaitPack(packs().newest());
    }
  }

  private void awaitHealth(String path, String... parts) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + healthPort + path)).build();
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body())
                    .contains(parts));
  }

  private Ran recover(String... more) {
    return TestNode.command(
        Stream.concat(
                Stream.of(
                    "recover",
                    "--without-cassandra",
                    "--data",
                    data.toString(),
                    "--config",
                    config.toString()),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private TestNode promoted() {
    return TestNode.in(data).config(config).embed();
  }

  @Test
  void aPromotionReadsOnlyTheRemainingPacksAndKeepsIdsAndPolicies() throws Exception {
    settle("old");
    long mirrored = settle("mirrored");
    catchUp();
    TestNode.command("verify", "--without-cassandra", "--data", data.toString()).ok();
    assertThatThrownBy(this::promoted).hasMessageContaining("is a mirror");
    settle("remaining");
    Files.delete(archive.resolve(PackStore.name(1)));
    assertThat(mirrored).isGreaterThan(2);
    List<Path> source = files(archive);

    JsonNode report = recover("--apply", "--json").ok().json();

    assertThat(report.at("/kept/parts").findValuesAsText("source"))
        .containsExactly("data", "mirrored");
    assertThat(report.path("sources").findValuesAsText("state"))
        .as("the first pack was not read")
        .doesNotContain("damaged");
    assertThat(report.toString()).contains("No fence reaches", "second-archive/epoch-1000");
    try (TestNode node = promoted()) {
      assertThat(node.status().path("epoch").asLong()).isEqualTo(1000);
      assertThat(node.get("/metrics").body()).contains("tallystick_pay_outs_held 1");
      assertThat(pay(node, "old", 5)).contains("exists");
      assertThat(pay(node, "remaining", 5)).contains("exists");
      assertThat(pay(node, "large", 101)).contains("policy_refused");
      assertThat(pay(node, "new", 5)).contains("created");
    }
    assertThat(files(archive)).isEqualTo(source);
    assertThat(
            TestNode.command("verify", "--json", "--archive", folder + "/second-archive/epoch-1000")
                .ok()
                .json()
                .findValuesAsText("debits_posted"))
        .containsExactly("20");
    assertThatThrownBy(this::mirror).hasMessageContaining("belongs to a node");
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.sorted().toList();
    }
  }

  @Test
  void withoutItsArchiveTheLossMustBeNamedAndThePoliciesAreTheMirrors() throws Exception {
    settle("mirrored");
    try (RunningMirror running = mirror()) {
      awaitPack(packs().newest());
      assertThat(recover("--apply").exits(1).err()).contains("is running");
      FileTree.remove(archive);
      awaitHealth("/health/ready", running.archive(), "no such folder");
    }
    assertThat(recover("--apply").exits(1).out()).contains("--ignore mirrored");
    recover("--ignore", "mirrored", "--apply").ok();
    try (TestNode node = promoted()) {
      assertThat(pay(node, "mirrored", 5)).contains("exists");
      assertThat(pay(node, "large", 101)).contains("policy_refused");
    }
  }

  @Test
  void aGapAndDamageRaiseAnAlarmAndAreNeverSkipped() throws Exception {
    long lost = settle("before") + 1;
    settle("lost");
    long newest = settle("after");
    Path pack = archive.resolve(PackStore.name(lost));
    byte[] intact = Files.readAllBytes(pack);
    Files.delete(pack);
    try (RunningMirror running = mirror()) {
      awaitHealth("/health/ready", running.archive(), "pack_missing");
      byte[] damaged = intact.clone();
      damaged[damaged.length - 1] ^= 1;
      packs().replace(lost, damaged);
      awaitHealth("/health/ready", "pack_damaged");
      awaitHealth("/metrics", "tallystick_mirror_failing 1", "tallystick_mirror_age_seconds");
      assertThat(state().pack().number()).isEqualTo(lost - 1);
      packs().replace(lost, intact);
      awaitPack(newest);
      awaitHealth("/metrics", "tallystick_mirror_failing 0");
    }
  }

  /** A kill leaves batches that the state does not cover yet. */
  @Test
  void itContinuesWithAStateThatIsOlderThanItsBatchesOrLost() throws Exception {
    catchUp();
    Path file = data.resolve("mirror/state");
    byte[] older = Files.readAllBytes(file);
    settle("one");
    settle("two");
    catchUp();
    Files.write(file, older);
    settle("three");
    catchUp();
    Files.write(file, new byte[0]);
    settle("four");
    catchUp();
    recover("--apply").ok();
    assertThat(
            TestNode.command("verify", "--json", "--without-cassandra", "--data", data.toString())
                .ok()
                .json()
                .findValuesAsText("debits_posted"))
        .containsExactly("20");
  }

  @ParameterizedTest(name = "in a new archive: {0}")
  @ValueSource(booleans = {false, true})
  void aLaterEpochStopsItAndANewMirrorFollowsThatEpoch(boolean goesBack) throws Exception {
    settle("kept");
    catchUp();
    List<String> recovery =
        new ArrayList<>(
            List.of(
                "recover",
                "--without-cassandra",
                "--apply",
                "--data",
                folder + "/first",
                "--archive",
                archive.toString()));
    if (goesBack) {
      recovery.addAll(List.of("--until", Long.toString(state().end().head().height())));
      settle("undone");
    }
    FileTree.remove(folder.resolve("first"));
    TestNode.command(recovery.toArray(String[]::new)).ok();
    settle("later");

    Ran stopped =
        TestNode.command(
            "archive", "mirror", "--data", data.toString(), "--archive", archive.toString());
    assertThat(stopped.exits(13).err()).contains("epoch 1000", "Move its folder away");
    assertThat(recover("--ignore", "mirrored", "--apply").exits(1).out())
        .contains("a later epoch has begun");

    FileTree.remove(data);
    try (RunningMirror running = mirror()) {
      assertThat(running.archive()).isEqualTo(archive + (goesBack ? "/epoch-1000" : ""));
      awaitHealth("/health/ready", "\"ready\"");
    }
    assertThat(recover("--apply").ok().out()).contains("Epoch 2000");
    try (TestNode node = promoted()) {
      assertThat(pay(node, "later", 5)).contains("exists");
      assertThat(pay(node, "undone", 5)).contains("created");
    }
  }

  /** The new archive gets the recovered history first, here in a pack of its own. */
  @Test
  void anArchiveThatARecoveryIsStillFillingHidesNoFormerOne() throws Exception {
    settle("old");
    PackFolder filling =
        new PackFolder(
            Files.createDirectories(archive.resolve("epoch-1000")), FileAccess.standard());
    NodeFolder first = new NodeFolder(folder.resolve("first"));
    try (SealedBatchStore store = new OldHistory(first, Optional.empty()).openForReading()) {
      UUID group = BatchHeader.decode(store.readHeader(1), 0).groupId();
      PackWriter writer =
          new PackWriter(
              filling,
              store.families(),
              new HistoryRow("main", 1000, group, 0, new byte[32]),
              PackWriter.Sizes.STANDARD);
      assertThat(writer.resume()).isTrue();
      writer.write(Map.of());
    }
    settle("not-yet-copied");
    try (RunningMirror running = mirror()) {
      assertThat(running.archive()).endsWith("epoch-1000");
      awaitPack(1);
    }
    assertThat(recover("--archive", archive.toString(), "--apply").exits(1).out())
        .contains("may be incomplete");
  }

  @Test
  void aPromotionCanGoBack() throws Exception {
    settle("kept");
    catchUp();
    long height = state().end().head().height();
    settle("undone");
    catchUp();
    assertThat(recover("--until", Long.toString(height), "--apply").ok().out())
        .contains("discards 1 answered");
    try (TestNode node = promoted()) {
      assertThat(pay(node, "kept", 5)).contains("exists");
      assertThat(pay(node, "undone", 5)).contains("created");
    }
  }

  /** It fails at its last write, and further packs arrive before the repeat. */
  @Test
  void anInterruptedPromotionCanBeRepeated() throws Exception {
    settle("mirrored");
    catchUp();
    Path obstacle = Files.createDirectories(data.resolve("group.tmp/obstacle")).getParent();
    assertThat(recover("--apply").exitCode()).isNotZero();
    assertThatThrownBy(this::mirror).hasMessageContaining("has begun to promote");
    FileTree.remove(obstacle);
    settle("remaining");
    assertThat(recover("--apply").ok().out()).contains("Epoch 1000", "A new archive begins");
    try (TestNode node = promoted()) {
      assertThat(pay(node, "remaining", 5)).contains("exists");
      assertThat(pay(node, "large", 101)).contains("policy_refused");
    }
  }
}

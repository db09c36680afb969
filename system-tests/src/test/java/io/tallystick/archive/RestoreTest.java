package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RestoreState;
import io.tallystick.node.NodeFixture;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.system.Keyspace;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node's archive: who may write it, and what a restore does with a damaged one. */
@Tag("recovery")
class RestoreTest {
  private static final int LIVES = 3;

  @TempDir static Path folder;

  private static Path archive;

  /** Height of the last batch in each life of the node, which ends with a pack. */
  private static final List<Long> HEIGHTS = new ArrayList<>();

  private static final List<Long> LAST_PACKS = new ArrayList<>();
  private static String origin;

  @BeforeAll
  static void writeArchive() throws Exception {
    archive = folder.resolve("archive");
    for (int life = 0; life < LIVES; life++) {
      try (TestNode node = archiving("original", archive).embed()) {
        node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
        node.create("/v1/accounts", "{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1}");
        node.create("/v1/accounts", "{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}");
        node.create("/v1/transfers", transfer("t-" + life));
        origin = originOf(node);
        if (life == 0) {
          node.client("transfer", "show", "t-0", "--receipt", folder + "/t-0.proof").ok();
        }
      }
      HEIGHTS.add(
          command("verify --json --archive " + archive).ok().json().path("height").asLong());
      LAST_PACKS.add(new PackFolder(archive, FileAccess.standard()).newest());
    }
  }

  private static NodeSetup archiving(String data, Path to) {
    return TestNode.in(folder.resolve(data)).set("archive.folder", to);
  }

  private static String transfer(String id) {
    return """
        {"id":"%s","debit_account_id":"a","credit_account_id":"b","amount":"5","ledger":"EUR","code":1}
        """
        .formatted(id);
  }

  private static String originOf(TestNode node) throws Exception {
    String key = node.get("/log/keys").body();
    return key.substring(0, key.indexOf('+'));
  }

  private static Ran command(String line) {
    return TestNode.command(line.split(" "));
  }

  private static Ran restore(Path from, String data, String more) {
    return command("restore --archive " + from + " --data " + folder.resolve(data) + more);
  }

  private static Path copyOfArchive(String name) throws IOException {
    PackStore from = new PackFolder(archive, FileAccess.standard());
    Path copy = Files.createDirectory(folder.resolve(name));
    for (long number = 1; number <= from.newest(); number++) {
      new PackFolder(copy, FileAccess.standard()).add(number, from.read(number).orElseThrow());
    }
    return copy;
  }

  private static String refusalOf(NodeSetup node) {
    try (TestNode started = node.embed()) {
      return "none";
    } catch (TallystickException refused) {
      return refused.code();
    }
  }

  @Test
  void aRestoreToTheEndContinuesItsArchiveUnderANewOrigin() throws Exception {
    Path copy = copyOfArchive("continued");
    assertThat(restore(copy, "end", "").ok().out()).contains("Epoch 1000", origin + " has ended");
    try (TestNode node = archiving("end", copy).embed()) {
      assertThat(node.post("/v1/transfers", transfer("t-2")).body()).contains("exists");
      node.create("/v1/transfers", transfer("after"));
      assertThat(originOf(node)).startsWith(origin + "-restored-");
      assertThat(node.get("/metrics").body())
          .contains("tallystick_archive_age_seconds ", "tallystick_archive_failing 0");
      assertThat(refusalOf(archiving("second", copy))).isEqualTo("archive_in_use");
      Ran beside = restore(copy, "beside", " --json").exits(1);
      assertThat(beside.out()).contains("A running node writes the archive", "recover --drill");
      assertThat(beside.err()).contains("epoch_refused");
      assertThat(node.client("status").ok().out())
          .containsPattern("archive +/.*, height [1-9]")
          .containsPattern("archive copy +none")
          .containsPattern("pay-outs +HELD");
      assertThat(node.get("/metrics").body()).contains("tallystick_pay_outs_held 1");
      assertThat(node.client("pay-out", "resume").ok().out()).contains("1000 is confirmed");
      assertThat(node.client("status").ok().out()).containsPattern("pay-outs +not held");
      assertThat(node.get("/metrics").body()).contains("tallystick_pay_outs_held 0");
    }
    assertThat(refusalOf(archiving("original", copy))).isEqualTo("history_newer_epoch");
    assertThat(refusalOf(TestNode.in(folder.resolve("original"))))
        .as("fenced")
        .isEqualTo("history_newer_epoch");

    assertThat(restore(copy, "again", "").ok().out()).contains("Epoch 2000");
    try (TestNode node = TestNode.in(folder.resolve("again")).embed();
        LedgerClient client = node.ledger()) {
      assertThat(node.get("/v1/transfers/after").statusCode()).isEqualTo(200);
      assertThat(RestoreState.read(client.api()).holdsPayOuts()).isTrue();
    }
  }

  @Test
  void goingBackEndsTheArchiveAndTheOrigin() throws Exception {
    String until = " --until " + HEIGHTS.get(0);
    assertThat(restore(archive, "back", until).exits(1).out()).contains("discards 2 answered");
    restore(archive, "back", until + " --discard-later").ok();
    assertThat(refusalOf(archiving("back", archive))).isEqualTo("archive_differs");

    Path keys = folder.resolve("same-origin");
    command("log key create " + keys + " --origin " + origin).ok();
    NodeSetup back = archiving("back", folder.resolve("new")).config(keys.resolve("log.conf"));
    try (TestNode node = back.embed()) {
      assertThat(node.post("/v1/transfers", transfer("t-0")).body()).contains("exists");
      assertThat(node.post("/v1/transfers", transfer("t-1")).body()).contains("created");
      assertThat(node.status().path("public_log").asText()).contains("log_forked");
    }
  }

  @Test
  void aMissingOrChangedPackIsNamedWithTheLastGoodHeight() throws Exception {
    Path copy = copyOfArchive("damaged");
    Path pack = copy.resolve(PackStore.name(LAST_PACKS.get(0) + 1));
    String good = "the last good height is " + HEIGHTS.get(0);
    byte[] bytes = Files.readAllBytes(pack);
    bytes[bytes.length / 2] ^= 1;
    Files.write(pack, bytes);
    assertThat(restore(copy, "nothing", "").exits(1).out()).contains(pack + " is damaged", good);
    assertThat(command("verify --archive " + copy).exits(1).out()).contains(pack.toString());
    Files.delete(pack);
    assertThat(restore(copy, "nothing", "").exits(1).out()).contains(pack + " is missing", good);
    try (Stream<Path> left = Files.list(folder.resolve("nothing"))) {
      assertThat(left).containsExactly(folder.resolve("nothing/node.lock"));
    }
    assertThat(restore(copy, "nothing", " --discard-later --until " + HEIGHTS.get(0)).ok().out())
        .contains("is lost, and cannot be listed");
  }

  @Test
  void aRestoredNodeLeavesAnArchiveAloneThatItsSettingsDoNotName() throws Exception {
    Path copy = copyOfArchive("backup");
    Map<Path, Integer> before = NodeFixture.contents(copy);
    restore(copy, "whole", "").ok();
    restore(copy, "earlier", " --discard-later --until " + HEIGHTS.get(0)).ok();
    for (String data : List.of("whole", "earlier")) {
      try (TestNode node = TestNode.in(folder.resolve(data)).embed()) {
        node.create("/v1/transfers", transfer("after"));
      }
    }
    assertThat(NodeFixture.contents(copy)).isEqualTo(before);
  }

  @Test
  void aFolderThatAnEarlierReleaseLeftHalfFilledIsCompleted() throws Exception {
    restore(archive, "half", " --discard-later --until " + HEIGHTS.get(0)).ok();
    NodeFolder half = new NodeFolder(folder.resolve("half"));
    for (Path part :
        List.of(
            half.identity(),
            half.checkpoints(),
            half.publicLog(),
            half.restored().root(),
            half.root().resolve("epoch-1000"))) {
      FileTree.remove(part);
    }
    Files.createFile(half.rebuildMark());
    assertThat(refusalOf(TestNode.in(half.root()))).isEqualTo("rebuild_interrupted");

    restore(archive, "half", "").ok();

    try (TestNode node = TestNode.in(half.root()).embed()) {
      for (int life = 0; life < LIVES; life++) {
        assertThat(node.post("/v1/transfers", transfer("t-" + life)).body()).contains("exists");
      }
    }
  }

  @Test
  void aRebuildRequiresTheSourceThatItNames() throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("archive.conf"), "tallystick.archive.folder = \"" + archive + '"');
    String options = " --config " + config + " --data " + folder.resolve("unbuilt");
    assertThat(command("rebuild --from-cassandra" + options).exits(1).out())
        .contains("No journal of this group");
    assertThat(command("rebuild --from-survivor" + options).exits(1).err())
        .contains("the folder that survived");
  }

  @Test
  void mistakesAreRefusedWithTheirRemedy() {
    assertThat(restore(archive, "original", "").exits(1).err()).contains("new or empty folder");
    assertThat(restore(folder, "x", "").exits(1).err()).contains("There is no archive");
    assertThat(restore(archive, "x", " --until 999").exits(1).err()).contains("ends at height");
    assertThat(restore(archive, "x", " --through 2001-01-01").exits(1).err()).contains("no batch");
    assertThat(restore(archive, "x", " --until 2026-11-24T10:15").exits(2).err()).contains("zone");
    assertThat(refusalOf(archiving("stranger", archive))).isEqualTo("archive_differs");
    assertThat(refusalOf(TestNode.in(folder.resolve("y")).set("store.hot-bytes", "1GiB")))
        .isEqualTo("archive_required");
  }

  @Test
  void aRestoredNodeRequiresAnEmptyCassandraAndJournalsItsWholeHistory() throws Exception {
    Keyspace cassandra = SharedCassandra.keyspace();
    restore(archive, "journalled", " --discard-later --until 1").ok();
    Path data = folder.resolve("journalled");
    String verify =
        "verify --json --data "
            + data
            + " --config "
            + cassandra.writeConfig(folder.resolve("c.conf"));
    try (TestNode node = TestNode.in(data).journal(cassandra).embed()) {
      node.create("/v1/ledgers", "{\"code\":\"USD\"}");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> node.status().path("journalled_height").asLong() > 1);
    }
    assertThat(command(verify).ok().json().path("journal_height").asLong()).isGreaterThan(1);

    restore(archive, "refused", "").ok();
    assertThat(refusalOf(TestNode.in(folder.resolve("refused")).journal(cassandra)))
        .isEqualTo("restore_needs_empty_cassandra");
  }
}

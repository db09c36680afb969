package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RestoreState;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.options.Until;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.storage.folder.DiscardedPayOuts;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code recover} on a single node, which has settled t-0 to t-5 in three lives. */
@Tag("recovery")
class RecoverTest {
  private static final int TRANSFERS = 6;

  @TempDir static Path template;
  @TempDir Path folder;

  /** The height and the last pack at the end of each life. */
  private static final List<Long> HEIGHTS = new ArrayList<>();

  private static final List<Long> PACKS = new ArrayList<>();

  private Path data;
  private Path archive;

  @BeforeAll
  static void settle() throws Exception {
    for (int life = 0; life < TRANSFERS / 2; life++) {
      try (TestNode node =
          TestNode.in(template.resolve("data"))
              .set("archive.folder", template.resolve("archive"))
              .embed()) {
        if (life == 0) {
          NodeFixture.begin(node.url());
        }
        NodeFixture.transfers(node.url(), 2 * life, 1);
        NodeFixture.transfers(node.url(), 2 * life + 1, 1);
      }
      PackFolder packs = new PackFolder(template.resolve("archive"), FileAccess.standard());
      PACKS.add(packs.newest());
      HEIGHTS.add(
          new PackSequence(packs, BatchLinks.settings()).newestHead().orElseThrow().lastHeight());
    }
  }

  @BeforeEach
  void copy() throws IOException {
    data = folder.resolve("data");
    archive = folder.resolve("archive");
    NodeFixture.copyTree(template.resolve("data"), data);
    NodeFixture.copyTree(template.resolve("archive"), archive);
  }

  private Ran recover(String more) {
    return TestNode.command(("recover --without-cassandra --data " + data + more).split(" "));
  }

  private Ran recoverWithArchive(String more) {
    return recover(" --archive " + archive + more);
  }

  /** Starts the node as told, and counts the transfers that it has. */
  private long settledAfterStart(long epoch) throws Exception {
    try (TestNode node = TestNode.in(data).embed();
        LedgerClient client = node.ledger()) {
      assertThat(RestoreState.read(client.api())).isEqualTo(new RestoreState(epoch, false, 0));
      long settled = node.client("export", "--after", "start").ok().out().lines().count();
      assertThat(NodeFixture.transfers(node.url(), 0, 1)).contains("exists");
      assertThat(NodeFixture.transfers(node.url(), Math.toIntExact(epoch), 1)).contains("created");
      assertThat(NodeFixture.verify(data, null).damages()).isEmpty();
      return settled;
    }
  }

  /** Returns the damaged height: that of the first batch from this one on that has a record. */
  private long damageSegmentsAt(long height) throws IOException {
    try (SealedBatchStore store =
        new OldHistory(new NodeFolder(data), Optional.empty()).openForReading()) {
      long record = store.readBatch(height).firstNumber();
      Path file = store.records().fileOf(record);
      byte[] bytes = Files.readAllBytes(file);
      bytes[Math.toIntExact(store.records().positionOf(record))] ^= 1;
      Files.write(file, bytes);
      return store.heightOfNumber(record);
    }
  }

  private Map<Path, Integer> contents() throws IOException {
    return NodeFixture.contents(folder);
  }

  @Test
  void anIntactFolderNeedsNothingUnlessItIsAnOldCopy() throws Exception {
    assertThat(recoverWithArchive(" --apply").ok().out())
        .contains("is intact", "Nothing was changed");
    assertThat(recoverWithArchive(" --keep-source data --apply").ok().out())
        .contains("The segments stay");
    assertThat(recoverWithArchive(" --apply").ok().out())
        .contains("Start the node.", "Nothing was changed");
    assertThat(settledAfterStart(1000)).isEqualTo(TRANSFERS);
  }

  @Test
  void folderAndArchiveBridgeEachOthersDamageAndThePlanChangesNothing() throws Exception {
    damageSegmentsAt(1);
    FileTree.remove(data.resolve("log"));
    Files.delete(archive.resolve(PackStore.name(PACKS.get(0) + 1)));
    Map<Path, Integer> before = contents();

    assertThat(recoverWithArchive("").ok().out())
        .contains(
            "heights 1 to " + HEIGHTS.get(0) + " from archive",
            " to " + HEIGHTS.get(2) + " from data",
            "is missing",
            "--apply");
    assertThat(contents()).isEqualTo(before);

    assertThat(recoverWithArchive(" --apply").ok().out()).contains("archive/epoch-1000");
    assertThat(contents().values()).as("nothing is deleted").containsAll(before.values());
    assertThat(settledAfterStart(1000)).isEqualTo(TRANSFERS);
  }

  @Test
  void theLogReplacesLostSegments() throws Exception {
    FileTree.remove(data.resolve("segments"));
    assertThat(recover(" --apply").ok().out()).contains("from the log of data");
    assertThat(settledAfterStart(1000)).isEqualTo(TRANSFERS);
  }

  @Test
  void whatFollowsUnbridgedDamageIsReportedAsLost() throws Exception {
    long damaged = damageSegmentsAt(HEIGHTS.get(0) + 1);
    FileTree.remove(data.resolve("log"));
    assertThat(recover(" --apply").ok().out())
        .contains("after height " + (damaged - 1) + " is lost");
    assertThat(settledAfterStart(1000)).isEqualTo(2);
  }

  @Test
  void goingBackListsPoliciesBlocksAndRestrictions() throws Exception {
    try (TestNode node = TestNode.in(data).embed()) {
      node.client(
              "account", "create", "vault", "--ledger", "EUR", "--code", "1", "--flags", "guarded")
          .ok();
      node.post("/v1/accounts/vault/policy", "{\"version\":0,\"frozen\":true}");
      node.client("account", "restrict", "bob").ok();
      node.client("account", "block", "alice", "--reason", "court order").ok();
    }
    JsonNode changes =
        recover(" --json --until " + HEIGHTS.get(2))
            .ok()
            .json()
            .at("/kept/discarded/account_changes");
    assertThat(changes)
        .extracting(change -> change.path("account").asText() + ": " + change.path("what").asText())
        .contains(
            "vault: policy version 1, with any freeze",
            "bob: restricted",
            "alice: blocked or closed");
  }

  @Test
  void anInterruptedRunIsRepeatedWithTheSameResult() throws Exception {
    long until = HEIGHTS.get(1);
    RecoverOptions options =
        new RecoverOptions(
            TestNode.in(data).options(),
            List.of(),
            List.of(),
            Until.height(until),
            Optional.empty(),
            Set.of(),
            EpochConsent.NONE,
            false,
            true,
            Optional.empty());
    Set<UUID> ids = new HashSet<>();
    for (long last : List.of(1L, 3L, until)) {
      VerifyProgress kill =
          (stage, height, lastHeight, records) -> {
            if (stage.equals("data folder") && height == last) {
              throw new IllegalStateException("killed");
            }
          };
      assertThatThrownBy(() -> new EmbeddedLauncher().recover(options, kill)).hasMessage("killed");
      assertThatThrownBy(() -> TestNode.in(data).embed()).hasMessageContaining("was interrupted");
      ByteBuffer mark =
          ByteBuffer.wrap(
              ChecksummedFile.read(FileAccess.standard(), new NodeFolder(data).recoveryMark())
                  .orElseThrow());
      ids.add(new UUID(mark.getLong(12), mark.getLong(20)));
    }
    assertThat(recover(" --apply --until " + until).ok().out()).contains("discards 2 answered");
    assertThat(settledAfterStart(1000)).isEqualTo(4);
    GroupIdentity begun =
        GroupIdentity.read(FileAccess.standard(), new NodeFolder(data).identity()).orElseThrow();
    assertThat(ids).containsExactly(begun.recovery().orElseThrow().id());
  }

  /**
   * As a rehearsal without --drill leaves it: epoch 1000 has t-0, t-1 and t-1000, the live node t-0
   * to t-6.
   */
  @ParameterizedTest
  @CsvSource({"archive, 7", "archive-1000, 3"})
  void anOldEpochThatWentOnAfterARecoveryIsChosenOrDiscardedOnce(String kept, long transfers)
      throws Exception {
    Path live = data;
    data = folder.resolve("rehearsal");
    recoverWithArchive(" --apply --until " + HEIGHTS.get(0)).ok();
    assertThat(settledAfterStart(1000)).isEqualTo(2);
    try (TestNode node = TestNode.in(live).set("archive.folder", archive).embed()) {
      NodeFixture.transfers(node.url(), TRANSFERS, 1);
    }
    data = folder.resolve("new");

    assertThat(recoverWithArchive(" --apply").exits(1).out())
        .contains(
            "contradict each other",
            "--keep-source archive (epoch 1,",
            "--keep-source archive-1000 (epoch 1000,");
    assertThat(recoverWithArchive(" --apply --keep-source " + kept).ok().out())
        .contains("discards");
    assertThat(settledAfterStart(2000)).isEqualTo(transfers);

    FileTree.remove(data);
    recoverWithArchive(" --apply").ok();
    assertThat(settledAfterStart(3000)).isEqualTo(transfers + 1);
  }

  @Test
  void discardedBatchesOfAClockThatRanAheadAreNoContradiction() throws Exception {
    InstantSource ahead = InstantSource.offset(InstantSource.system(), Duration.ofDays(1));
    try (TestNode node = TestNode.in(data).set("archive.folder", archive).clock(ahead).embed()) {
      NodeFixture.transfers(node.url(), TRANSFERS, 1);
    }
    recoverWithArchive(" --apply --until " + HEIGHTS.get(2)).ok();
    assertThat(settledAfterStart(1000)).isEqualTo(TRANSFERS);
    FileTree.remove(data);

    recoverWithArchive(" --apply").ok();

    assertThat(settledAfterStart(2000)).isEqualTo(TRANSFERS + 1);
  }

  @Test
  void settingsFromBeforeARecoveryStillFindItsArchive() throws Exception {
    recoverWithArchive(" --apply --until " + HEIGHTS.get(0)).ok();
    assertThat(settledAfterStart(1000)).isEqualTo(2);
    FileTree.remove(data);

    assertThat(recoverWithArchive(" --apply").ok().out())
        .contains("from archive-1000", "use --keep-source archive");
    assertThat(settledAfterStart(2000)).isEqualTo(3);

    String newest = archive.resolve("epoch-2000").toString();
    assertThat(TestNode.command("verify", "--archive", archive.toString()).exits(1).err())
        .contains("--archive " + newest);
    TestNode.command("verify", "--archive", newest).ok();
    PackHead end =
        new PackSequence(new PackFolder(archive, FileAccess.standard()), BatchLinks.settings())
            .newestHead()
            .orElseThrow();
    String head = end.lastHeight() + ":" + HexFormat.of().formatHex(end.end().hash());
    TestNode.command("verify", "--archive", archive.toString(), "--expect", head).ok();
    Ran restored =
        TestNode.command("restore", "--archive", archive.toString(), "--data", folder + "/r");
    assertThat(restored.ok().out()).contains("from " + newest, "Epoch 3000");
  }

  @Test
  void goingBackStaysAndItsPayOutsAreListedAgainIfTheFolderIsLostAtOnce() throws Exception {
    try (TestNode node = TestNode.in(data).set("archive.folder", archive).embed()) {
      String payOut = "--id out-1 --debit alice --credit bob --amount 1 --ledger EUR --code 723";
      node.client(("transfer submit " + payOut).split(" ")).ok();
    }
    recoverWithArchive(" --apply --until " + HEIGHTS.get(0)).ok();
    List<?> listed = DiscardedPayOuts.read(new NodeFolder(data)).get(1000L);
    TestNode.in(data).config(data.resolve("epoch-1000/node.conf")).embed().close();
    FileTree.remove(data);

    assertThat(recoverWithArchive(" --apply").exits(1).out())
        .contains("up to height " + HEIGHTS.get(0), "add --keep-source archive-1000");
    assertThat(
            recoverWithArchive(" --json --keep-source archive")
                .ok()
                .json()
                .at("/kept/height")
                .asLong())
        .isGreaterThan(HEIGHTS.get(2));
    recoverWithArchive(" --apply --keep-source archive-1000").ok();

    assertThat(DiscardedPayOuts.read(new NodeFolder(data)).get(1000L)).hasSize(1).isEqualTo(listed);
    assertThat(settledAfterStart(2000)).isEqualTo(2);
  }

  @Test
  void anArchiveThatIsNotMountedMustBeGivenUp() throws Exception {
    FileTree.remove(archive);
    assertThat(recoverWithArchive(" --keep-source data --apply").exits(1).out())
        .contains("Mount its disk", "--ignore archive");
    assertThat(archive).doesNotExist();
    recoverWithArchive(" --keep-source data --apply --ignore archive").ok();
  }

  @Test
  void aRestoreKeepsWhatAConfiguredSourceHasBeyondItsArchive() throws Exception {
    Path shorter = folder.resolve("shorter");
    NodeFixture.copyTree(archive, shorter);
    Files.delete(shorter.resolve(PackStore.name(PACKS.get(2))));
    Path config =
        Files.writeString(
            folder.resolve("node.conf"), "tallystick.archive.folder = \"" + archive + '"');
    FileTree.remove(data);

    Ran restored =
        TestNode.command(
            "restore",
            "--archive",
            shorter.toString(),
            "--data",
            data.toString(),
            "--config",
            config.toString());

    assertThat(restored.ok().out()).contains("from archive");
    assertThat(settledAfterStart(1000)).isEqualTo(TRANSFERS);
  }

  @Test
  void mistakesAreRefusedWithTheirRemedy() throws Exception {
    Path stranger = folder.resolve("stranger");
    try (TestNode node = TestNode.in(stranger).embed()) {
      NodeFixture.begin(node.url());
      assertThat(recover(" --other-data " + stranger).exits(3).err()).contains("in use");
    }
    Map<Path, Integer> before = contents();
    assertThat(recover(" --apply --other-data " + stranger).exits(1).out())
        .contains("different ledgers", "--keep-source data");
    assertThat(recover(" --apply --until 2200-01-01T00:00:00Z").exits(1).err())
        .contains("ends at height", "Omit --until");
    assertThat(recover(" --apply --keep-source tape").exits(1).err())
        .contains("readable sources: data");
    assertThat(recover(" --apply --other-data " + folder.resolve("nowhere")).exits(1).err())
        .contains("mounted");
    assertThat(recover(" --ignore data").exits(2).err())
        .contains("archive, copy, mirrored or cassandra");
    String away =
        "recover --apply --keep-source data --cassandra 127.0.0.1:"
            + FreePorts.next()
            + " --data "
            + data;
    assertThat(TestNode.command(away.split(" ")).exits(1).out())
        .contains("unreachable", "--ignore cassandra");
    assertThat(contents()).isEqualTo(before);
  }
}

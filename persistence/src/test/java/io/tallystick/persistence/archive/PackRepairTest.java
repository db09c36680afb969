package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.SeedSource;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive and its copy are repaired from each other and from the store. */
class PackRepairTest {
  private final TemporaryFolder temporary = new TemporaryFolder();
  private final Path root = temporary.path();

  @AfterEach
  void removeFolder() {
    temporary.close();
  }

  private static void damage(PackFolder folder, long number, String how) throws IOException {
    Path file = BackedUpStore.file(folder, number);
    switch (how) {
      case "missing" -> Files.delete(file);
      case "head" -> TemporaryFolder.flip(file, 100);
      case "block" -> TemporaryFolder.flip(file, 8 * (Files.size(file) - 20));
      case "attachment" -> TemporaryFolder.flip(file, 8 * Files.size(file) - 1);
      default -> assertThat(how).isEqualTo("intact");
    }
  }

  @ParameterizedTest(name = "folder: {0}, copy: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          intact     | intact  | true  | ''
          intact     | missing | true  | the archive
          intact     | block   | true  | the archive
          missing    | intact  | true  | the copy
          head       | intact  | true  | the copy
          attachment | intact  | true  | the copy
          block      | none    | true  | the segments
          block      | missing | true  | the segments; the archive
          missing    | none    | false | the segments, without its attachments
          attachment | head    | false | the segments, without its attachments; the archive
          """)
  void aPackIsRepairedByTheBestWayLeft(String own, String copied, boolean isExact, String sources)
      throws IOException {
    for (long number : new long[] {1, 3, 5}) {
      try (BackedUpStore node =
          new BackedUpStore(root.resolve("n" + number), !copied.equals("none"))) {
        PackFolder folder = node.write(5, 1).upload().small.folder;
        byte[] before = folder.read(number).orElseThrow();
        damage(folder, number, own);
        if (node.copy.isPresent()) {
          damage(node.bucket, number, copied);
        }
        node.reread();
        assertThat(String.join("; ", node.sources)).isEqualTo(sources);
        assertThat(Arrays.equals(folder.read(number).orElseThrow(), before)).isEqualTo(isExact);
        assertThat(node.losses > 0).isEqualTo(!isExact);
        assertWhole(node.write(1, 1).upload());
      }
    }
  }

  private static void assertWhole(BackedUpStore node) {
    List<String> batches = node.small.batches();
    assertThat(SmallStore.batchesIn(node.small.folder)).isEqualTo(batches);
    if (node.copy.isPresent()) {
      assertThat(SmallStore.batchesIn(node.bucket)).isEqualTo(batches);
    }
  }

  /** The store is the reference. Every round is a restart, with any damage but a total loss. */
  @ParameterizedTest
  @SeedSource(few = 6, many = 36)
  void afterAnyDamageBothHoldTheWholeHistoryAgain(long seed) throws IOException {
    Random random = new Random(seed * 7_919);
    boolean hasCopy = seed % 3 != 0;
    for (int round = 0; round < 8; round++) {
      try (BackedUpStore node = new BackedUpStore(root, hasCopy)) {
        node.known.requirePresent();
        assertThat(node.repair.repairNewest()).isTrue();
        node.write(2, seed).upload().reread();
        assertWhole(node);
        node.write(1, seed);
        damageHalf(node.small.folder, random);
        damageHalf(node.bucket, random);
      }
    }
  }

  private static void damageHalf(PackFolder folder, Random random) throws IOException {
    long newest = folder.newest();
    long spared = 1 + random.nextLong(Math.max(1, newest));
    for (long number = 1; number <= newest; number++) {
      Path file = BackedUpStore.file(folder, number);
      int fate = number == spared ? -1 : random.nextInt(4);
      if (fate == 0) {
        Files.delete(file);
      } else if (fate == 1) {
        TemporaryFolder.flip(file, random.nextLong(8 * Files.size(file)));
      }
    }
  }

  @Test
  void batchesThatWereOnlyInALostPackAreReportedUntilItIsBack() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(12, 1)) {
      node.small.deleteOldFiles(1);
      Path aside = Files.move(node.small.packFile(2), root.resolve("aside"));
      assertThatThrownBy(node::reread).hasMessageContainingAll("002.pack", "the repair failed");
      assertThat(node.small.packFile(2)).doesNotExist();
      Files.move(aside, node.small.packFile(2));
      node.reread();
      assertWhole(node);
    }
  }

  @Test
  void intactPacksOfAnotherArchiveAreNeitherUsedNorReplaced() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, true).write(4, 1);
        BackedUpStore other = new BackedUpStore(root.resolve("other"), false).write(3, 2)) {
      for (long number = 1; number <= 3; number++) {
        node.bucket.add(number, other.small.folder.read(number).orElseThrow());
      }
      assertThat(SmallStore.codeOf(node::upload)).isEqualTo("archive_differs");
      assertThat(SmallStore.batchesIn(node.bucket)).isEqualTo(other.small.batches());

      node.small.folder.replace(2, other.small.folder.read(2).orElseThrow());
      assertThatThrownBy(node::reread).hasMessageContaining("move that one away");
      Files.delete(node.small.packFile(2));
      node.repair.intact(2);
      assertThat(SmallStore.batchesIn(node.small.folder)).isEqualTo(node.small.batches());
    }
  }

  @Test
  void theStoreKnowsItsArchiveFromAMountPointAndFromAnother() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(3, 1);
        BackedUpStore other = new BackedUpStore(root.resolve("other"), false).write(1, 2)) {
      Path archive = node.small.folder.root();
      Path disk = Files.move(archive, root.resolve("disk"));
      assertThat(SmallStore.codeOf(node.known::requirePresent)).isEqualTo("archive_unavailable");
      Files.createDirectory(archive);
      assertThat(SmallStore.codeOf(node::reread)).isEqualTo("archive_unavailable");
      assertThat(archive).isEmptyDirectory();
      Files.move(other.small.folder.root(), archive, StandardCopyOption.REPLACE_EXISTING);
      assertThat(SmallStore.codeOf(node::reread)).isEqualTo("archive_differs");
      assertThat(node.small.folder.newest()).isEqualTo(1);
      FileTree.remove(archive);
      Files.move(disk, archive);
      node.reread();
    }
  }

  @ParameterizedTest(name = "with a copy: {0}")
  @ValueSource(booleans = {true, false})
  void aNewFolderIsFilledFromTheCopyOrElseBegunAgain(boolean hasCopy) throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, hasCopy).write(3, 1).upload().write(1, 1)) {
      FileTree.remove(node.small.folder.root().resolve(PackStore.PACKS));
      node.repair.beginAgain();
      node.known.requirePresent();
      assertThat(node.repair.repairNewest()).isTrue();
      assertThat(node.known.exists()).isEqualTo(hasCopy);
      assertWhole(node.write(1, 1).upload());
    }
  }

  @Test
  void aStoreWithOldFilesInItsArchiveBeginsNoOther() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(12, 1)) {
      node.small.deleteOldFiles(1);
      assertThat(SmallStore.codeOf(node.repair::beginAgain)).isEqualTo("archive_required");
    }
  }

  @Test
  void aPassKeepsItsRateSurvivesARestartAndIsFollowedByARest() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(6, 1)) {
      PackCheck first = node.check("check", node.repair.target());
      assertThat(stepsIn(node, first, 4)).isEqualTo(4);
      assertThat(first.verifiedAtMs()).isEmpty();
      first.save();

      PackCheck restarted = node.check("check", node.repair.target());
      assertThat(stepsIn(node, restarted, 10)).isEqualTo(2);
      assertThat(restarted.verifiedAtMs()).isPresent();
      assertThat(node.check("check", node.repair.target()).verifiedAtMs())
          .isEqualTo(restarted.verifiedAtMs());
      assertThat(stepsIn(node, restarted, 30)).isEqualTo(6);
      assertThat(stepsIn(node, restarted, 30)).as("nine times six seconds of rest").isZero();
    }
  }

  private static int stepsIn(BackedUpStore node, PackCheck check, int seconds) {
    int steps = 0;
    for (int second = 0; second < seconds; second++) {
      while (check.step()) {
        steps++;
      }
      node.now = node.now.plusSeconds(1);
    }
    return steps;
  }

  @Test
  void theSearchForAnAttachmentSaysWhetherItHasSeenEverything() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(4, 1)) {
      List<String> found = new ArrayList<>();
      Set<String> names = Set.of("note-1", "note-3", "note-9");
      PackFolder folder = node.small.folder;
      assertThat(
              AttachmentSearch.run(
                  folder, SmallStore.SETTINGS, names, (name, any) -> found.add(name)))
          .isTrue();
      damage(folder, 3, "attachment");
      assertThat(
              AttachmentSearch.run(
                  folder, SmallStore.SETTINGS, names, (name, any) -> found.add(name)))
          .isFalse();
      assertThat(found).containsExactly("note-3", "note-1", "note-1");
    }
  }
}

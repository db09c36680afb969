package io.tallystick.storage.publiclog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.NodeFixture;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.publiclog.ForkGuard.Evidence;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stops a log whose history has five records, and for how long. */
@Tag("ci")
final class ForkGuardTest {
  private static final String ORIGIN = "ledger.example/eur";
  private static final NoteKey KEY =
      NoteKey.create(ORIGIN, SignatureType.ED25519, new SecureRandom());

  @TempDir static Path data;
  private static LocalStore store;
  private static StoredTree tree;

  @TempDir Path folder;
  private boolean leads = true;

  @BeforeAll
  static void settle() throws Exception {
    NodeSettings settings = NodeFixture.settings(64);
    try (TestNode node = NodeFixture.start(data, settings)) {
      NodeFixture.begin(node.url());
      NodeFixture.transfers(node.url(), 1, 2);
    }
    store = NodeFixture.store(data, settings);
    tree = new StoredTree(store.store());
    assertThat(tree.size()).isEqualTo(5);
  }

  @AfterAll
  static void close() throws Exception {
    store.close();
  }

  private ForkGuard guard(String origin, long epoch) {
    return new ForkGuard(
        folder, origin, tree, new LogHistory(store.store(), epoch, () -> 0, this::barrier));
  }

  private CompletableFuture<Void> barrier() {
    return leads
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(failure("not_leader"));
  }

  private static TallystickException failure(String code) {
    return TallystickException.of(ErrorKind.UNAVAILABLE, code, code);
  }

  private static SignedCheckpoint signed(long size, boolean isOwnRoot) {
    CheckpointText text = new CheckpointText(ORIGIN, size, isOwnRoot ? tree.root(size) : Hash.ZERO);
    return new SignedCheckpoint(new SignedNote(text.write(), List.of(KEY.sign(text, 1))), text);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # size, own root, barrier passes, signs, first lost record
          4, true,  true,  true,
          5, true,  false, true,
          4, false, false, false, unknown
          5, false, true,  false, unknown
          6, false, true,  false, 5
          6, false, false, false,
          """)
  void onlyACheckpointThatIsNoPrefixOfEverythingSettledIsAFork(
      long size, boolean isOwnRoot, boolean barrierPasses, boolean signs, String firstLost) {
    leads = barrierPasses;
    ForkGuard guard = guard(ORIGIN, 1);
    guard.submit(new Evidence("witness w", signed(size, isOwnRoot)));
    assertThat(guard.allowsSigning()).isEqualTo(signs);
    assertThat(guard(ORIGIN, 2).fork().map(Fork::firstLost))
        .as("after a restart and a rebuild")
        .isEqualTo(Optional.ofNullable(firstLost));
    assertThat(guard("ledger.example/second", 1).allowsSigning()).isTrue();
  }

  @Test
  void evidenceWaitsUntilTheReplicaKnowsThatItDoesNotLag() {
    leads = false;
    ForkGuard guard = guard(ORIGIN, 1);
    guard.submit(new Evidence("witness w", signed(6, false)));
    assertThat(guard.allowsSigning()).isFalse();
    leads = true;
    assertThat(guard.allowsSigning()).isFalse();
    assertThat(guard.fork()).isPresent();
  }

  @Test
  void aForkEndsOnceTheHistoryContainsTheCheckpoint() {
    Fork.file(folder, ORIGIN)
        .write(new Fork(ORIGIN, "lost", 1, "3", Optional.of(signed(5, true))).bytes());
    assertThat(guard(ORIGIN, 1).allowsSigning()).isTrue();
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "journal_ahead, false",
    "journal_differs, false",
    "history_newer_epoch, false",
    "history_other_restore, false",
    "history_other_group, true",
    "journal_in_use, true"
  })
  void aJournalThatHoldsMoreOfThisLedgerStopsTheLogUntilARebuild(String code, boolean signs) {
    new JournalObjection(folder, ORIGIN, 1).record(failure(code));
    assertThat(guard(ORIGIN, 1).allowsSigning()).isEqualTo(signs);
    assertThat(guard(ORIGIN, 2).allowsSigning()).isTrue();
  }
}

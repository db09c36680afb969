package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.config.NodeSettings;
import io.tallystick.node.LogBytes;
import io.tallystick.node.NodeFixture;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.settlement.Body;
import io.tallystick.storage.replay.SegmentReplay;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Settled transfers reach Cassandra even if their node stopped before the journal unit was closed.
 */
@Tag("recovery")
class OpenUnitTest {
  private static final NodeSettings CLOSING_LATE = NodeFixture.settings(1_024);
  private static final NodeSettings CLOSING_SOON =
      NodeFixture.settings(1_024, "journal.unit-age-max = 50ms");

  /** Ledger and accounts; the log starts with its first leader's own entry. */
  private static final int BATCHES = 2;

  @TempDir Path folder;

  /** A change of a data folder. */
  private interface Change {
    void to(Path data) throws Exception;
  }

  @BeforeEach
  void leaveAUnitOpen() throws Exception {
    try (TestNode node = NodeFixture.start(folder, CLOSING_LATE)) {
      NodeFixture.begin(node.url());
    }
    assertThat(unitIsOpen()).isTrue();
  }

  /**
   * Settles more than a MiB, so that the running node writes a checkpoint with the last batch. No
   * later batch then shows that a unit is open.
   */
  private static void checkpointWhileRunning(Path data) throws Exception {
    NodeSettings settings = NodeFixture.settings(1, "journal.unit-bytes = 4 MiB");
    try (TestNode node = NodeFixture.start(data, settings)) {
      NodeFixture.transfers(node.url(), 0, 1_000);
      NodeFixture.transfers(node.url(), 1_000, Body.ROWS_MAX);
      await().until(() -> !checkpoints(data).isEmpty());
    }
    try (SealedBatchStore store = open(data)) {
      assertThat(checkpoints(data)).containsExactly("checkpoint-" + store.lastHeight());
    }
  }

  /** Completed checkpoints. */
  private static List<String> checkpoints(Path data) throws IOException {
    try (Stream<Path> all = Files.list(new NodeFolder(data).checkpoints())) {
      return all.map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(".tmp"))
          .toList();
    }
  }

  private static SealedBatchStore open(Path data) {
    return SealedBatchStore.openForReading(
        new NodeFolder(data).segments(), BatchLinks.settings(), FileAccess.standard());
  }

  private boolean unitIsOpen() {
    try (SealedBatchStore store = open(folder)) {
      return SegmentReplay.unitOpenAt(store, store.lastHeight());
    }
  }

  static Stream<Arguments> starts() {
    return Stream.of(
        Arguments.of("the log", (Change) data -> {}),
        Arguments.of(
            "a checkpoint",
            (Change) data -> NodeFixture.checkpoint(data, CLOSING_LATE, 1 + BATCHES)),
        Arguments.of(
            "a checkpoint of the running node", (Change) OpenUnitTest::checkpointWhileRunning),
        Arguments.of(
            "the batches, the log being damaged",
            (Change)
                data -> {
                  LogBytes.Batch first = LogBytes.batches(new NodeFolder(data).log()).get(0);
                  LogBytes.flip(first.file(), first.payload(), 0);
                }));
  }

  @ParameterizedTest(name = "known from {0}")
  @MethodSource("starts")
  void theNextStartClosesItWithoutAnotherBody(String name, Change change) throws Exception {
    change.to(folder);
    assertThat(unitIsOpen()).isTrue();
    try (TestNode node = NodeFixture.start(folder, CLOSING_SOON)) {
      await().atMost(Duration.ofSeconds(60)).until(() -> !unitIsOpen());
      assertThat(node.url()).isNotNull();
    }
  }
}

package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.cluster.CatchUp;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.storage.replay.StoreBatchSource;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that was behind fetches a peer's batches, and its log restarts after them. */
@Tag("recovery")
class PeerBatchesTest {
  private static final NodeSettings SETTINGS = NodeFixture.settings(1_024);

  /** Ledger and accounts, which both nodes have. */
  private static final int SHARED = 2;

  private static final int BATCHES = 5;

  @TempDir Path folder;
  private Path behind;
  private Path peer;

  @BeforeEach
  void settle() throws Exception {
    behind = folder.resolve("behind");
    peer = folder.resolve("peer");
    try (TestNode node = NodeFixture.start(behind, SETTINGS)) {
      NodeFixture.begin(node.url());
    }
    NodeFixture.copyTree(behind, peer);
    transfers(peer, 1, BATCHES - SHARED);
  }

  private static void transfers(Path data, int firstId, int batches) throws Exception {
    try (TestNode node = NodeFixture.start(data, SETTINGS)) {
      for (int i = 0; i < batches; i++) {
        NodeFixture.transfers(node.url(), firstId + i, 1);
      }
    }
  }

  private SealState take(LocalStore store) {
    store.replayStored(1);
    try (SealedBatchStore batches =
        SealedBatchStore.openForReading(
            new NodeFolder(peer).segments(), BatchLinks.settings(), FileAccess.standard())) {
      long next = store.store().lastHeight() + 1;
      return CatchUp.take(store, new StoreBatchSource(batches, next, BATCHES), BATCHES, List.of(1));
    }
  }

  @Test
  void whatItTookIsDurableBeforeTheLogBeginsAnew() {
    try (LocalStore store = NodeFixture.store(behind, SETTINGS)) {
      SealState end = take(store);
      assertThat(end.head().height()).isEqualTo(BATCHES);
      assertThat(store.store().lastHash()).isEqualTo(end.head().hash().toBytes());
      assertThat(store.store().forcedHeight()).isEqualTo(BATCHES);
    }
  }

  @Test
  void batchesOfAnotherHistoryAreNotTaken() throws Exception {
    transfers(behind, 100, 1);
    try (LocalStore store = NodeFixture.store(behind, SETTINGS)) {
      long before = store.store().lastHeight();
      TallystickException refused =
          catchThrowableOfType(TallystickException.class, () -> take(store));
      assertThat(refused.code()).isEqualTo("peer_chain_differs");
      assertThat(store.store().lastHeight()).isEqualTo(before).isLessThan(BATCHES);
    }
  }
}

package io.tallystick.storage.folder;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.launch.NodeSystem;
import io.tallystick.node.launch.ReplicaUnderTest;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.verify.OfflineVerify;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The log is cut once a checkpoint replaces it, so the data that a checkpoint depends on must
 * survive a later power loss.
 */
@Tag("verify")
class CheckpointsTest {
  @TempDir Path folder;

  @Test
  void aCheckpointTakesItsPlaceOnceTheBatchesBelowItAreDurable() {
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    try (ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, order -> order)) {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      join(replica.pipelines().intake().submit(ReplicaUnderTest.ledger(978, "EUR"), deadline));
      replica.pipelines().close();
      SealedBatchStore batches = replica.store().store();
      assertThat(batches.forcedHeight()).as("nothing forced them yet").isZero();

      replica.store().checkpointNow(replica.store().newest());

      assertThat(batches.forcedHeight()).isEqualTo(batches.lastHeight()).isPositive();
    } finally {
      NodeSystem.stop(system);
    }
  }

  @Test
  void untilThenTheOneBeforeIsTheNewest() {
    Checkpoints checkpoints = Checkpoints.open(folder);
    List<Long> newestMeanwhile = new ArrayList<>();
    checkpoints.forceSegmentsWith(() -> newestMeanwhile.add(checkpoints.newestHeight()));
    for (long height = 1; height <= 3; height++) {
      checkpoints.write(OfflineVerify.emptyLedger(), chainAt(height), height, false);
    }
    assertThat(newestMeanwhile).containsExactly(0L, 1L, 2L);
    assertThat(checkpoints.newestHeight()).isEqualTo(3);
  }

  @Test
  void aCheckpointThatDoesNotFitIntoTheHeapIsRefusedAndKept() {
    Checkpoints.open(folder).write(OfflineVerify.emptyLedger(), chainAt(1), 1, false);
    assertThatThrownBy(() -> Checkpoints.open(folder, 4_096).restore(OfflineVerify.noLookup()))
        .isInstanceOfSatisfying(
            TallystickException.class, why -> assertThat(why.code()).isEqualTo("ledger_heap_full"))
        .hasMessageContaining("-Xmx1g");
    assertThat(Checkpoints.open(folder).restore(OfflineVerify.noLookup())).isPresent();
  }

  private static SealState chainAt(long height) {
    return new SealState(
        new io.tallystick.batch.BatchHead(new UUID(1, 2), 1, height, Hash.ZERO, 1, 1, 1, 0),
        new byte[0]);
  }
}

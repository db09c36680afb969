package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.StageTimes;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stage in which a body's wait for room in the commit ring is counted. */
class SlowSealTest {
  private static final int SLOTS = 4;

  /** No empty batch closes a unit meanwhile. */
  private static final String SETTINGS =
      "tallystick { commit.slots = %s, journal.unit-age-max = 1m }".formatted(SLOTS);

  @TempDir Path folder;

  private final CompletableFuture<Void> sealResumes = new CompletableFuture<>();
  private ActorSystem<Void> system;
  private ReplicaUnderTest replica;
  private int ledgers;

  @BeforeEach
  void start() {
    system = NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    NodeSettings settings =
        NodeConfiguration.ofOnly(ConfigFactory.parseString(SETTINGS)).settings();
    replica = new ReplicaUnderTest(system, folder, settings, same -> same, same -> same);
    join(replica.pipelines().leading());
  }

  @AfterEach
  void stop() {
    sealResumes.complete(null);
    replica.close();
    NodeSystem.stop(system);
  }

  @Test
  void theWaitCountsInApplyAndNotInLogMajority() {
    join(submit());
    join(replica.pipelines().sealedBarrier());
    replica.pipelines().onBatchSealed((header, hash) -> sealResumes.join());
    for (int slot = 0; slot < SLOTS; slot++) {
      join(submit());
    }
    // The feeder waits for a slot with this one, and leaves the next one in the log.
    CompletionStage<Outcome> first = settleInLog();
    long submittedNanos = System.nanoTime();
    CompletionStage<Outcome> second = settleInLog();
    long settledNanos = System.nanoTime();
    sealResumes.complete(null);

    join(first);
    StageTimes times = join(second).times();
    assertThat(times.totalNanos() - times.applyNanos()).isLessThan(settledNanos - submittedNanos);
    assertThat(times.applied().nanos() - times.applyNanos()).isLessThan(settledNanos);
  }

  private CompletionStage<Outcome> settleInLog() {
    long before = replica.ordering().status().commitIndex();
    CompletionStage<Outcome> outcome = submit();
    Awaitility.await().until(() -> replica.ordering().status().commitIndex() > before);
    return outcome;
  }

  private CompletionStage<Outcome> submit() {
    ledgers++;
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    return replica
        .pipelines()
        .intake()
        .submit(ReplicaUnderTest.ledger(10_000 + ledgers, "L" + ledgers), deadline);
  }
}

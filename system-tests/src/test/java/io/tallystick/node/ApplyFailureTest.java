package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.EntryWriter;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.launch.NodeSystem;
import io.tallystick.node.launch.ReplicaUnderTest;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ordered entry that cannot be applied. */
@Tag("ci")
class ApplyFailureTest {
  @TempDir Path folder;

  private final Teardown teardown = new Teardown();
  private ReplicaUnderTest replica;

  @BeforeEach
  void start() {
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    teardown.add("system", () -> NodeSystem.stop(system));
    // Without empty batches.
    replica =
        new ReplicaUnderTest(
            system, folder, NodeFixture.settings(64), order -> order, where -> where);
    teardown.add("replica", replica);
    ReplicaUnderTest.join(replica.pipelines().leading());
  }

  @AfterEach
  void stop() {
    teardown.run();
  }

  private CompletionStage<?> submitLedger(int code, String name) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    return replica.pipelines().intake().submit(ReplicaUnderTest.ledger(code, name), deadline);
  }

  private static Throwable failureOf(CompletionStage<?> stage) {
    return stage
        .handle((ok, problem) -> problem)
        .toCompletableFuture()
        .orTimeout(30, TimeUnit.SECONDS)
        .join();
  }

  @Test
  void anExceptionInApplyStopsTheNodeShutsTheDoorAndAnswersNothingAfterIt() {
    assertThat(failureOf(submitLedger(978, "EUR"))).isNull();
    await().until(() -> replica.store().store().lastHeight() >= 1);
    byte[] noBatch = "this is no batch".repeat(20).getBytes(StandardCharsets.UTF_8);
    replica.ordering().propose(noBatch, 0, noBatch.length).toCompletableFuture().join();

    Throwable failure = failureOf(replica.pipelines().failed());
    assertThat(failure).isNotNull();
    // The ring's thread ends with an exception, which is expected here.
    await().dontCatchUncaughtExceptions().until(() -> replica.admission().refusal() != null);
    assertThat(replica.admission().refusal().code()).isEqualTo("node_failed");
    TallystickException refused = WireErrors.known(failureOf(submitLedger(840, "USD")));
    assertThat(refused.kind()).isIn(ErrorKind.UNAVAILABLE, ErrorKind.OUTCOME_UNKNOWN);
    assertThat(replica.store().store().lastHeight()).as("nothing of it is stored").isEqualTo(1);
  }

  /** It would stop every replica, again after each restart. */
  @Test
  void anEntryStampedTooNearToTheOneBeforeIsPassedOver() {
    assertThat(failureOf(submitLedger(978, "EUR"))).isNull();
    EntryWriter entry = new EntryWriter(0);
    int bytes = entry.finish(replica.pipelines().gauge().lastTimestamp() + 1, 0);
    replica.ordering().propose(entry.copy(), 0, bytes).toCompletableFuture().join();
    assertThat(failureOf(submitLedger(840, "USD"))).isNull();
    assertThat(replica.pipelines().gauge().height()).isEqualTo(2);
  }
}

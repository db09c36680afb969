package io.tallystick.storage.folder;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import io.tallystick.batch.EntryWriter;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.PageSink;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.launch.NodeSystem;
import io.tallystick.node.launch.ReplicaUnderTest;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.pipeline.WallClock;
import io.tallystick.pipeline.checkpoint.CheckpointState;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that stops right after its last response. */
@Tag("recovery")
class StoppedPipelinesTest {
  private static final int BODIES = 20;

  @TempDir Path folder;

  private final CountDownLatch atWork = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private ActorSystem<Void> system;

  @BeforeEach
  void startSystem() {
    system = NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
  }

  @AfterEach
  void stopSystem() {
    goOn.countDown();
    NodeSystem.stop(system);
  }

  private static Body accounts(int body) {
    byte[] records = new byte[Body.ROWS_MAX * Body.RECORD_BYTES];
    for (int row = 0; row < Body.ROWS_MAX; row++) {
      int at = row * Body.RECORD_BYTES;
      AccountRequest.id(records, at, body, row + 1L);
      AccountRequest.ledger(records, at, 978);
      AccountRequest.code(records, at, 1);
    }
    return new Body(BodyKind.ACCOUNTS, Body.ROWS_MAX, records, List.of(), false);
  }

  private static void settle(ReplicaUnderTest replica, int bodies) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    List<CompletionStage<Outcome>> answers = new ArrayList<>();
    answers.add(replica.pipelines().intake().submit(ReplicaUnderTest.ledger(978, "EUR"), deadline));
    for (int body = 0; body < bodies; body++) {
      answers.add(replica.pipelines().intake().submit(accounts(body), deadline));
    }
    answers.forEach(answer -> assertThat(join(answer).results()).containsOnly(0));
  }

  /** With a checkpoint after the second body of accounts, and no empty batches. */
  private ReplicaUnderTest replica(
      int pagesPerSlice, UnaryOperator<Ordering> around, UnaryOperator<CheckpointTarget> where) {
    NodeSettings settings =
        NodeFixture.settings(1, "store.checkpoint-pages-per-slice = " + pagesPerSlice);
    ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, settings, around, where);
    join(replica.pipelines().leading());
    return replica;
  }

  /** Simulates a thread's work on a file, which the JDK closes if that thread is interrupted. */
  private void work() {
    atWork.countDown();
    while (goOn.getCount() > 0) {
      interrupted.compareAndSet(false, Thread.currentThread().isInterrupted());
      Thread.onSpinWait();
    }
  }

  /** Closes the pipelines while a thread is in {@link #work}; returns once both are done. */
  private void closeMeanwhile(ReplicaUnderTest replica) throws Exception {
    assertThat(atWork.await(60, TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Void> closed = CompletableFuture.runAsync(replica.pipelines()::close);
    await().until(() -> replica.admission().refusal() != null);
    await().during(Duration.ofMillis(200)).until(() -> !closed.isDone() && !interrupted.get());
    goOn.countDown();
    closed.get(60, TimeUnit.SECONDS);
    assertThat(replica.pipelines().failed().toCompletableFuture()).isNotDone();
  }

  @Test
  void whatWasAnsweredIsInTheLocalFilesOnceThePipelinesAreClosed() {
    try (ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, order -> order)) {
      settle(replica, BODIES);
      replica.pipelines().close();
      assertThat(replica.store().store().lastHeight())
          .isEqualTo(replica.pipelines().gauge().height());
      assertThat(replica.store().store().recordCount()).isEqualTo(1 + BODIES * Body.ROWS_MAX);
    }
  }

  /** Commits slowly. */
  private final class SlowWriting implements CheckpointTarget.Writing {
    private final CheckpointTarget.Writing real;

    SlowWriting(CheckpointTarget.Writing real) {
      this.real = real;
    }

    @Override
    public PageSink pages() {
      return real.pages();
    }

    @Override
    public void sections(long[] pages) {
      real.sections(pages);
    }

    @Override
    public void commit(CheckpointState state) {
      work();
      real.commit(state);
    }

    @Override
    public void abort() {
      real.abort();
    }
  }

  /**
   * Otherwise the segments would be closed during an fsync, and later batches would not be stored.
   */
  @Test
  void aCheckpointThatIsBeingWrittenComesToItsEnd() throws Exception {
    try (ReplicaUnderTest replica =
        replica(1_000, order -> order, real -> height -> new SlowWriting(real.begin(height)))) {
      settle(replica, 2);
      closeMeanwhile(replica);
      assertThat(replica.store().checkpoints().newestHeight()).isPositive();
    }
  }

  /** Otherwise each start in the same process would leak a thread, with its file and 8 MiB. */
  @Test
  void aCheckpointThatIsNotWholeLeavesNoThreadBehind() {
    try (ReplicaUnderTest replica = replica(1, order -> order, real -> real)) {
      settle(replica, 2);
      await().until(() -> checkpointThreads() == 1);
      replica.pipelines().close();
      assertThat(checkpointThreads()).isZero();
    }
  }

  private static long checkpointThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("checkpoint-"))
        .count();
  }

  /** Reads slowly, as if from the log's files. */
  private final class SlowEntries implements CommittedEntries {
    private final CommittedEntries real;

    SlowEntries(CommittedEntries real) {
      this.real = real;
    }

    @Override
    public CommittedEntry take(long timeoutNanos) throws InterruptedException {
      CommittedEntry entry = real.take(timeoutNanos);
      if (entry != null && entry.kind() == EntryKind.PAYLOAD) {
        work();
      }
      return entry;
    }

    @Override
    public boolean isStopped() {
      return real.isStopped();
    }

    @Override
    public boolean hasNext() {
      return real.hasNext();
    }

    @Override
    public void close() {
      real.close();
    }
  }

  private Ordering readSlowly(Ordering whole) {
    return (Ordering)
        Proxy.newProxyInstance(
            Ordering.class.getClassLoader(),
            new Class<?>[] {Ordering.class},
            (proxy, method, arguments) -> {
              try {
                Object given = method.invoke(whole, arguments);
                return given instanceof CommittedEntries entries ? new SlowEntries(entries) : given;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** Otherwise the log's file would also be closed while it is written. */
  @Test
  void whoReadsTheLogIsNotInterrupted() throws Exception {
    try (ReplicaUnderTest replica = replica(1, this::readSlowly, real -> real)) {
      // No caller waits for the result, so the pipelines do not either.
      EntryWriter entry = new EntryWriter(0);
      int bytes = entry.finish(WallClock.nowNanos(), 0);
      replica.ordering().propose(entry.copy(), 0, bytes);
      closeMeanwhile(replica);
    }
  }
}

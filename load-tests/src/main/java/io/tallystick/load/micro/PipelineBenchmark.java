package io.tallystick.load.micro;

import io.tallystick.base.Checks;
import io.tallystick.batch.SealState;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.node.launch.PipelineBounds;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.index.IndexEvents;
import io.tallystick.persistence.index.IndexSettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.PipelineParts;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.WallClock;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * A node's pipelines with all their threads, from request body to response: both rings, timestamps,
 * apply, the id index, sealing and the local batches. HTTP, the log and Cassandra are left out.
 * Batches are never synced, and are held in memory only if the machine has {@code /dev/shm}, where
 * each second takes 200 MB or more.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PipelineBenchmark {
  private static final Path MEMORY = Path.of("/dev/shm");
  private static final int BODIES = 16;
  private static final int BODIES_UNDER_WAY = 8;
  private static final int SINGLES_UNDER_WAY = 1_000;
  private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Number of accounts that transfers use. */
  @Param({"10000", "1000000"})
  public int accounts;

  private final byte[][] bodies = new byte[BODIES][];
  private final SplittableRandom random = new SplittableRandom(1);
  private final Queue<CompletableFuture<Outcome>> underWay = new ArrayDeque<>();
  private Path folder;
  private SealedBatchStore store;
  private IdIndex index;
  private Pipelines pipelines;
  private int next;

  /** Starts the pipelines and creates the accounts. */
  @Setup(Level.Trial)
  public void open() throws IOException {
    folder =
        Files.isDirectory(MEMORY)
            ? Files.createTempDirectory(MEMORY, "pipeline")
            : Files.createTempDirectory("pipeline");
    NodeSettings settings = NodeSettings.defaults();
    FileAccess files = FileAccess.standard();
    store =
        SealedBatchStore.open(
            folder.resolve("segments"), BatchLinks.settings(), BatchLinks.CHECK, 1, files);
    index =
        IdIndex.open(
            folder.resolve("index"),
            IndexSettings.standard().withTableEntriesMax(settings.store().indexEntriesMax()),
            0,
            number -> {},
            IndexEvents.none(),
            files);
    LedgerPast past = new LedgerPast(store, index, settings.commit().slots());
    pipelines =
        new Pipelines(
            new PipelineParts(
                PipelineBounds.of(settings),
                new RecoveredLedger(
                    new Ledger(LedgerLimits.defaults(), past.lookup()),
                    SealState.genesis(new UUID(0, 1), 1),
                    0,
                    false),
                0,
                past,
                store,
                new MemoryOrder(),
                GroupFormat.alone(),
                new NoCheckpoints(),
                new Admission(),
                StampClock.alone(PipelineBounds.clock(settings, WallClock::nowNanos))));
    pipelines.leading().toCompletableFuture().join();
    fill();
  }

  private void fill() {
    submit(BodyKind.LEDGERS, MicroLedger.declared(), BODIES_UNDER_WAY);
    for (int first = 0; first < accounts; first += Bodies.ROWS) {
      int count = Math.min(Bodies.ROWS, accounts - first);
      byte[] rows = Bodies.accounts(first, count, MicroLedger.LEDGER);
      submit(BodyKind.ACCOUNTS, rows, BODIES_UNDER_WAY);
    }
    awaitAllBut(0);
    for (int i = 0; i < BODIES; i++) {
      bodies[i] = Bodies.transfers(random, accounts, MicroLedger.LEDGER);
    }
  }

  private void submit(BodyKind kind, byte[] rows, int underWayMax) {
    awaitAllBut(underWayMax - 1);
    Body body = new Body(kind, rows.length / Body.RECORD_BYTES, rows, List.of(), false);
    underWay.add(
        pipelines.intake().submit(body, System.nanoTime() + DEADLINE_NANOS).toCompletableFuture());
  }

  private void awaitAllBut(int left) {
    while (underWay.size() > left) {
      for (int result : underWay.remove().join().results()) {
        Checks.equal(result, 0, "result of a measured row");
      }
    }
  }

  /** Rows of prepared bodies, with new ids. */
  private byte[] transfers(int rows) {
    next = (next + 1) % BODIES;
    byte[] fresh = Arrays.copyOf(bodies[next], rows * Body.RECORD_BYTES);
    for (int row = 0; row < rows; row++) {
      TransferRequest.id(
          fresh, row * Body.RECORD_BYTES, random.nextLong() >>> 1, random.nextLong());
    }
    return fresh;
  }

  /** Time per transfer in full bodies, eight of which are in flight. */
  @Benchmark
  @OperationsPerInvocation(Bodies.ROWS)
  public void fullBodies() {
    submit(BodyKind.TRANSFERS, transfers(Bodies.ROWS), BODIES_UNDER_WAY);
  }

  /** Time per transfer with 1,000 bodies of one transfer in flight. */
  @Benchmark
  @OperationsPerInvocation(SINGLES_UNDER_WAY)
  public void singles() {
    for (int i = 0; i < SINGLES_UNDER_WAY; i++) {
      submit(BodyKind.TRANSFERS, transfers(1), SINGLES_UNDER_WAY);
    }
    awaitAllBut(0);
  }

  /** Stops the pipelines and removes their files. */
  @TearDown(Level.Trial)
  public void close() throws IOException {
    awaitAllBut(0);
    pipelines.close();
    index.close();
    store.close();
    FileTree.remove(folder);
  }
}

package io.tallystick.simulation.node;

import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.ordering.SteppedReplica;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.SteppedPipelines;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.replay.BatchWalk;
import io.tallystick.storage.replay.SegmentReplay;
import io.tallystick.storage.replay.StoreBatchSource;
import io.tallystick.storage.replay.StoreRestorer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Updates a replica that lacks entries no longer in the leader's log, using the leader's sealed
 * batches, as a node's start does. All batches arrive in one message.
 */
final class SimulatedCatchUp {
  /** Interval between requests. */
  private static final long ASK_NANOS = 100_000_000;

  /**
   * The leader's response to a replica that lacks history.
   *
   * @param start state from which the log can continue
   * @param height the batches up to this height contain the whole history up to {@code start}
   * @param batches the requested batches
   */
  record History(LogStart start, long height, List<byte[]> batches) {}

  private final NodePlace place;
  private final Machine machine;
  private final NodeStores stores;
  private final SteppedReplica replica;
  private final BiConsumer<RecoveredLedger, Throwable> done;
  private final Predicate<Membership> declines;
  private final Runnable declined;
  private boolean taken;

  /**
   * @param declines whether to decline an offer with these members
   * @param declined runs instead of {@code done} in that case
   * @param done receives the ledger's position once the start of the log is durable, or the failure
   */
  SimulatedCatchUp(
      NodePlace place,
      Machine machine,
      NodeStores stores,
      SteppedReplica replica,
      Predicate<Membership> declines,
      Runnable declined,
      BiConsumer<RecoveredLedger, Throwable> done) {
    this.place = place;
    this.machine = machine;
    this.stores = stores;
    this.replica = replica;
    this.declines = declines;
    this.declined = declined;
    this.done = done;
  }

  /** Asks all other nodes, and repeats this until the leader has responded. */
  void ask() {
    if (taken) {
      return;
    }
    long after = stores.store.lastHeight();
    int life = machine.process().life();
    for (SimulatedNode peer : place.nodes()) {
      if (peer.number() != machine.number()) {
        Consumer<History> answer =
            history -> carry(peer.number(), machine.number(), () -> arrive(history, life));
        carry(machine.number(), peer.number(), () -> peer.giveHistory(after, answer));
      }
    }
    machine.later(ASK_NANOS, this::ask);
  }

  private void carry(int from, int to, Runnable arrival) {
    place.network().carry(from, to, arrival);
  }

  private void arrive(History history, int life) {
    if (machine.process().life() == life) {
      machine.later(0, () -> take(history));
    }
  }

  private void take(History history) {
    if (taken) {
      return;
    }
    taken = true;
    if (declines.test(history.start().membership())) {
      declined.run();
      return;
    }
    RecoveredLedger from = stores.replayStored();
    SealState end =
        BatchWalk.to(
            history.height(),
            from.chain(),
            new Received(history.batches().iterator()),
            StoreRestorer.after(stores.store, stores.ids, from.ledger(), from.chain()),
            what -> StorageError.PEER_CHAIN_DIFFERS.error(what));
    stores.store.forceAll();
    boolean unitOpen = SegmentReplay.unitOpenAt(stores.store, end.head().height());
    replica
        .installed(history.start())
        .thenApply(index -> new RecoveredLedger(from.ledger(), end, index, unitOpen))
        .whenComplete(
            (restored, problem) -> machine.later(0, () -> done.accept(restored, problem)));
  }

  /** The leader's part: returns everything after a height from its files. */
  static void give(
      SteppedPipelines pipelines,
      SealedBatchStore store,
      SteppedReplica replica,
      long afterHeight,
      Consumer<History> answer) {
    pipelines
        .sealedThroughApplied()
        .thenCompose(
            index -> {
              long height = store.lastHeight();
              return replica
                  .logStart(index)
                  .thenApply(start -> new History(start, height, read(store, afterHeight, height)));
            })
        .thenAccept(answer);
  }

  private static List<byte[]> read(SealedBatchStore store, long afterHeight, long height) {
    List<byte[]> batches = new ArrayList<>();
    if (afterHeight < height) {
      try (BatchCursor cursor = store.cursor(afterHeight + 1)) {
        while (cursor.next() && cursor.height() <= height) {
          batches.add(StoreBatchSource.sealedBatch(cursor).array());
        }
      }
    }
    return batches;
  }

  private record Received(Iterator<byte[]> batches) implements SealedBatchSource {
    @Override
    public Optional<SourcedBatch> next() {
      if (!batches.hasNext()) {
        return Optional.empty();
      }
      byte[] bytes = batches.next();
      return Optional.of(new SourcedBatch(bytes, 0, bytes.length, place(), 0));
    }

    @Override
    public String place() {
      return "the leader";
    }

    @Override
    public long placeOffset() {
      return 0;
    }
  }
}

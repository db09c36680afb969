package io.tallystick.node.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.lifecycle.StartProgress;
import io.tallystick.storage.replay.BatchWalk;
import io.tallystick.storage.replay.SegmentReplay;
import io.tallystick.storage.replay.StoreRestorer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates a replica that lacks entries no longer in the leader's log. It fetches the missing
 * batches from the leader and verifies each one, as a rebuild does, so the local history is as
 * complete as any.
 *
 * <p>After a crash in between, the next start continues with the batches already stored.
 */
public final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

  private final LocalStore store;
  private final MemberLink link;
  private final int self;
  private final HistoryOffers offers;
  private final Supplier<Set<Integer>> nodes;

  /**
   * @param offers positions at which the log may start
   * @param nodes the other nodes of this history; they also have the batches if the leader is lost
   */
  CatchUp(
      LocalStore store,
      MemberLink link,
      int self,
      HistoryOffers offers,
      Supplier<Set<Integer>> nodes) {
    this.store = store;
    this.link = link;
    this.self = self;
    this.offers = offers;
    this.nodes = nodes;
  }

  /**
   * Fetches and applies the batches. Once they are durable, starts a new log after them.
   *
   * @param declines whether to decline an offer with these members
   * @param installed see {@link Ordering#installed}; awaited
   * @return the ledger at the start of the log; empty if the offer was declined, which changes
   *     nothing
   * @throws TallystickException UNAVAILABLE as {@link HistoryOffers#await}, or if no node supplies
   *     the batches; DAMAGED ({@code peer_chain_differs}, {@code segments_damaged}) if the batches
   *     do not continue the local ones
   */
  Optional<RecoveredLedger> run(
      Predicate<Membership> declines, ToLongFunction<LogStart> installed, StartProgress progress) {
    MemberMessage.StartAt start = offers.await(progress);
    if (declines.test(start.start().membership())) {
      LOG.warn(
          "node {} leads and does not list this replica: its history is not fetched", start.from());
      return Optional.empty();
    }
    SealedBatchStore segments = store.store();
    // The ledger's checkpoint may be older than the last stored batch.
    store.replayStored(store.newest().logIndex());
    RecoveredLedger from = store.newest();
    int leader = start.from();
    List<Integer> peers = new ArrayList<>(nodes.get());
    peers.removeAll(List.of(self, leader));
    peers.add(0, leader);
    long reached = from.chain().head().height();
    if (reached < start.height()) {
      progress.step(
          "fetching batches " + (reached + 1) + " to " + start.height() + " from node " + leader);
    }
    SealState end =
        take(
            store,
            new PeerBatchSource(link, self, peers, reached, start.height()),
            start.height(),
            peers);
    long height = end.head().height();
    long index = installed.applyAsLong(start.start());
    LOG.info(
        "caught up to height {} from node {}; the log continues after entry {}",
        height,
        leader,
        index);
    return Optional.of(
        new RecoveredLedger(from.ledger(), end, index, SegmentReplay.unitOpenAt(segments, height)));
  }

  /**
   * Verifies, stores and applies the batches that follow this node's own. All are durable on
   * return, since the new log will not contain them.
   *
   * @throws TallystickException DAMAGED if they do not continue this node's history
   */
  public static SealState take(
      LocalStore store, SealedBatchSource source, long height, List<Integer> peers) {
    RecoveredLedger from = store.newest();
    SealState end =
        BatchWalk.to(
            height,
            from.chain(),
            source,
            StoreRestorer.after(store.store(), store.index(), from.ledger(), from.chain()),
            what ->
                StorageError.PEER_CHAIN_DIFFERS.error(
                    "the batches of the nodes "
                        + peers
                        + " after height "
                        + from.chain().head().height()
                        + " do not continue this node's history: "
                        + what));
    store.store().forceAll();
    return end;
  }
}

package io.tallystick.node.cluster;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.journal.HistoryVerdict;
import io.tallystick.storage.folder.GroupIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's history with those of its peers. Two old folders that return after a
 * recovery would be a majority of the old epoch, and two recoveries would each be a majority of
 * their own; either would settle a second history.
 */
final class EpochWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EpochWatch.class);
  private static final long CHECK_MS = 1_000;

  private final ReplicaService service;
  private final int listed;

  /** The last verdict on each node, so that each change is logged once. */
  private final Map<Integer, EpochVerdict> verdicts = new HashMap<>();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("epoch-watch"));

  /**
   * @param listed number of nodes in the list of peers
   */
  EpochWatch(ReplicaService service, int listed) {
    this.service = service;
    this.listed = listed;
  }

  /**
   * Repeats {@link #check} in the background.
   *
   * @param peers queries the other nodes; omits those that do not respond
   * @param mustStop receives its failure
   */
  void start(Supplier<List<MemberMessage.IAm>> peers, Consumer<TallystickException> mustStop) {
    timer.scheduleWithFixedDelay(
        () -> {
          try {
            check(peers.get());
          } catch (TallystickException finding) {
            mustStop.accept(finding);
            timer.shutdown();
          } catch (RuntimeException problem) {
            LOG.warn("comparing epochs failed; retrying", problem);
          }
        },
        CHECK_MS,
        CHECK_MS,
        TimeUnit.MILLISECONDS);
  }

  /**
   * @throws TallystickException DAMAGED: {@code history_newer_epoch}, {@code history_other_restore}
   */
  synchronized void check(List<MemberMessage.IAm> peers) {
    MemberMessage.IAm own = service.whoAmI(0);
    for (MemberMessage.IAm peer : peers) {
      EpochVerdict verdict = EpochVerdict.of(own, peer, listed);
      service.confirm(peer.replica(), verdict == EpochVerdict.SAME);
      if (verdict == EpochVerdict.LATER) {
        throw HistoryVerdict.laterEpoch(both(own, peer));
      }
      if (verdict == EpochVerdict.CONFLICT_LOST) {
        throw HistoryVerdict.twoRecoveries(both(own, peer));
      }
      if (verdicts.put(peer.from(), verdict) != verdict) {
        warn(verdict, own, peer);
      }
    }
  }

  boolean hasOwnHistory(MemberMessage.IAm peer) {
    return EpochVerdict.of(service.whoAmI(0), peer, listed) == EpochVerdict.SAME;
  }

  private static void warn(EpochVerdict verdict, MemberMessage.IAm own, MemberMessage.IAm peer) {
    switch (verdict) {
      case OTHER_LEDGER ->
          LOG.warn(
              "node {} has another ledger: check its --data and the lists of peers", peer.from());
      case EARLIER ->
          LOG.warn(
              "{}: that node must stop. Keep its folder, and see docs/operate/recovery.md#old-folders",
              both(own, peer));
      case CONFLICT ->
          LOG.warn(
              "{}: two recoveries began the same epoch; see docs/operate/recovery.md#two-recoveries",
              both(own, peer));
      default -> {}
    }
  }

  private static String both(MemberMessage.IAm own, MemberMessage.IAm peer) {
    return "node %d is in %s, this node in %s"
        .formatted(
            peer.from(),
            peer.identity().map(GroupIdentity::epochName).orElseThrow(),
            own.identity().map(GroupIdentity::epochName).orElseThrow());
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}

package io.tallystick.node.cluster;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.StartProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a leader that offers its history to a replica that lacks some. If the leader is lost, its
 * successor is asked.
 */
final class HistoryOffers {
  /** Timeout for a leader's offer, ms. */
  static final long ANSWER_MS = 10_000;

  /** Number of leaders that may fail to make an offer before the start fails. */
  static final int REFUSALS_MAX = 30;

  private static final Logger LOG = LoggerFactory.getLogger(HistoryOffers.class);

  private final Supplier<List<MemberMessage.IAm>> members;
  private final IntFunction<? extends CompletionStage<MemberMessage.StartAt>> ask;
  private final long pauseMs;

  /**
   * @param members queries the identities of the other nodes; omits those that do not respond
   * @param ask requests a leader's offer
   */
  HistoryOffers(
      Supplier<List<MemberMessage.IAm>> members,
      IntFunction<? extends CompletionStage<MemberMessage.StartAt>> ask) {
    this(members, ask, Formation.PAUSE_MS);
  }

  /**
   * @param pauseMs pause between rounds of queries
   */
  HistoryOffers(
      Supplier<List<MemberMessage.IAm>> members,
      IntFunction<? extends CompletionStage<MemberMessage.StartAt>> ask,
      long pauseMs) {
    this.members = members;
    this.ask = ask;
    this.pauseMs = pauseMs;
  }

  /** Whether the leader's log starts later than the entry that follows {@code lastIndex}. */
  boolean isBehind(long lastIndex) {
    return members.get().stream()
        .anyMatch(answer -> answer.leads() && answer.logFirstIndex() > lastIndex + 1);
  }

  /**
   * Waits for a leader and its offer.
   *
   * @param progress receives what is awaited
   * @throws TallystickException UNAVAILABLE: {@code history_not_offered} if {@value #REFUSALS_MAX}
   *     leaders made no offer, {@code interrupted}
   */
  MemberMessage.StartAt await(StartProgress progress) {
    boolean told = false;
    int refusals = 0;
    while (true) {
      Optional<Integer> leader = leader();
      if (leader.isPresent()) {
        try {
          return NodeFutures.await(
              ask.apply(leader.get()),
              2 * ANSWER_MS / 1_000,
              "node " + leader.get() + ", the leader at the time, to offer its history");
        } catch (TallystickException lost) {
          refusals++;
          refused(refusals, lost);
        }
      } else if (!told) {
        progress.step("waiting for a leader that offers the history missing here");
        told = true;
      }
      pause();
    }
  }

  private Optional<Integer> leader() {
    return members.get().stream()
        .filter(MemberMessage.IAm::leads)
        .map(MemberMessage.IAm::from)
        .findFirst();
  }

  private static void refused(int refusals, TallystickException why) {
    if (Thread.currentThread().isInterrupted()) {
      throw why;
    }
    if (refusals == REFUSALS_MAX) {
      throw NodeError.HISTORY_NOT_OFFERED.error(
          "this node lacks history, and "
              + refusals
              + " times no leader offered it: "
              + why.getMessage()
              + ". Start the node again once the other nodes settle transfers",
          why);
    }
    LOG.warn("requesting the history from the next leader: {}", why.getMessage());
  }

  private void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
    if (Thread.currentThread().isInterrupted()) {
      throw CommonError.INTERRUPTED.error(
          "interrupted while waiting for a leader that has the missing history");
    }
  }
}

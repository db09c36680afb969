package io.tallystick.cluster.membership;

import akka.actor.Address;
import akka.remote.UniqueAddress;
import io.tallystick.cluster.membership.ClusterView.BrokenLink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which member Raft's leader removes from the Akka cluster. Pure; counts in ticks of {@link
 * ClusterMembership}, so a pause of this node does not make others look lost.
 *
 * <p>A broken link alone removes no node that the leader can talk to. But Akka completes no join
 * and no removal while any link is broken. Only then does one end have to go.
 */
final class Removals {
  /** Longer than Artery takes to reconnect after a partition, and Akka to complete a change. */
  static final int GRACE_TICKS = 6;

  /** Without a leader for longer than any election takes, this node has had no majority. */
  static final int OUTAGE_TICKS = 12;

  /** After an outage the links return one by one, each with its next attempt to reconnect. */
  static final int RECOVERY_TICKS = 30;

  record Removal(UniqueAddress run, String reason) {}

  private final int brokenTicksMin;
  private final Map<BrokenLink, Integer> brokenTicks = new HashMap<>();

  /** Ticks for which a member has not responded to this leader, although a majority has. */
  private final Map<UniqueAddress, Integer> silentTicks = new HashMap<>();

  private int changingTicks;
  private int cutOffTicks;
  private int recoveryTicksLeft;

  /**
   * @param brokenTicksMin age from which a broken link counts; a dead connection is replaced sooner
   */
  Removals(int brokenTicksMin) {
    this.brokenTicksMin = brokenTicksMin;
  }

  /**
   * Counts a tick. Followers count too, so that the age of a broken link survives an election.
   *
   * @param view of the member that would carry out the removal
   */
  Optional<Removal> tick(Address self, RaftView raft, ClusterView view) {
    brokenTicks.keySet().retainAll(view.brokenLinks());
    view.brokenLinks().forEach(link -> brokenTicks.merge(link, 1, Integer::sum));
    countOutage(raft, view);
    if (recoveryTicksLeft > 0 || !raft.isLedBy(self) || !raft.hasMajority()) {
      silentTicks.clear();
      changingTicks = 0;
      return Optional.empty();
    }
    List<UniqueAddress> others = new ArrayList<>(view.live());
    others.removeIf(run -> run.address().equals(self) || run.equals(view.viewer()));
    List<UniqueAddress> silent = new ArrayList<>(others);
    silent.removeIf(run -> raft.responding().contains(run.address()));
    silentTicks.keySet().retainAll(silent);
    silent.forEach(run -> silentTicks.merge(run, 1, Integer::sum));
    changingTicks = view.isChanging() ? changingTicks + 1 : 0;

    Optional<Removal> removal =
        lost(silent, view)
            .or(() -> blocking(silent, raft, view))
            .or(() -> blocking(others, raft, view));
    if (removal.isPresent()) {
      changingTicks = 0;
    }
    return removal;
  }

  /** If a member is joining or leaving, a restart has ended the outage, so links get no time. */
  private void countOutage(RaftView raft, ClusterView view) {
    boolean isWhole = view.brokenLinks().isEmpty();
    cutOffTicks = raft.leader().isEmpty() && !isWhole ? cutOffTicks + 1 : 0;
    if (cutOffTicks >= OUTAGE_TICKS) {
      recoveryTicksLeft = RECOVERY_TICKS;
    } else {
      recoveryTicksLeft = isWhole || view.isChanging() ? 0 : Math.max(0, recoveryTicksLeft - 1);
    }
  }

  private Optional<Removal> lost(List<UniqueAddress> silent, ClusterView view) {
    return silent.stream()
        .filter(run -> silentTicks.get(run) >= GRACE_TICKS && isBroken(view.viewer(), run))
        .findFirst()
        .map(run -> new Removal(run, "it does not respond to the leader"));
  }

  /** Takes the youngest candidate, since the oldest member runs the shard coordinators. */
  private Optional<Removal> blocking(
      List<UniqueAddress> candidates, RaftView raft, ClusterView view) {
    if (changingTicks < GRACE_TICKS) {
      return Optional.empty();
    }
    return candidates.stream()
        .filter(
            run -> view.live().stream().anyMatch(end -> isBroken(run, end) || isBroken(end, run)))
        .filter(run -> raft.hasMajorityWithout(run.address()))
        .reduce((older, younger) -> younger)
        .map(run -> new Removal(run, "its broken link to another node blocks a join or a removal"));
  }

  private boolean isBroken(UniqueAddress observer, UniqueAddress subject) {
    return brokenTicks.getOrDefault(new BrokenLink(observer, subject), 0) >= brokenTicksMin;
  }
}

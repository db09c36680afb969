package io.tallystick.cluster.lanes;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides which lanes to one peer are silent, and when to reconnect. Silence is counted in this
 * node's rounds of probes, so a pause of this node does not make a lane look dead.
 *
 * <p>Any response counts, however late: a lane with a long queue is slow, not dead. Each reconnect
 * doubles the wait for the next one, so that a slow handshake or a single slow message gets
 * through.
 */
final class PeerLanes {
  /** From the round in which a lane is silent to the first reconnect. */
  private static final int RECONNECT_ROUNDS = 2;

  /** The same for the large lane, where one message can have several MiB. */
  private static final int LARGE_RECONNECT_ROUNDS = 6;

  private static final int BACKOFF_MAX = 4;

  /** Rounds without a silent lane after which earlier reconnects no longer count. */
  private static final int CALM_ROUNDS = 20;

  /** For a late peer: the longest election timeout, and a second. */
  private static final int LATE_SILENT_ROUNDS_MAX = 10;

  /** Rounds for which a late response lengthens the wait. */
  private static final int LATE_ROUNDS = 30;

  private final int usualSilentRounds;
  private final Map<Lane, Long> heardInRound = new EnumMap<>(Lane.class);
  private long silentRounds;
  private long lateInRound;
  private long round;
  private long reconnectedInRound;
  private long silentInRound;
  private int backoff = 1;
  private long confirmedWork;

  /** Each transfer reads this, so it takes no lock. */
  private volatile List<Lane> silent = List.of();

  /**
   * Only grows until the large lane responds: a message stays in it after its sender has given up.
   */
  private long transitRounds;

  /**
   * @param silentRounds rounds without a response after which a lane is silent
   */
  PeerLanes(int silentRounds) {
    this.usualSilentRounds = silentRounds;
    this.silentRounds = silentRounds;
  }

  synchronized void heard(Lane lane) {
    Long before = heardInRound.put(lane, round);
    if (lane == Lane.LARGE) {
      transitRounds = 0;
    } else if (before != null && before > reconnectedInRound) {
      respondedAfter(round - before);
    }
    findSilent();
  }

  /**
   * The connection has survived this gap, so the peer was slow. New handshakes would slow it
   * further.
   */
  private void respondedAfter(long gapRounds) {
    long wanted = Math.min(2 * gapRounds, LATE_SILENT_ROUNDS_MAX);
    if (wanted > usualSilentRounds) {
      silentRounds = Math.max(silentRounds, wanted);
      lateInRound = round;
    }
  }

  /** Confirmed work proves that the large lane delivers, while its probes wait behind more. */
  synchronized void carries(LaneWork work) {
    if (work.confirmed() > confirmedWork) {
      heard(Lane.LARGE);
    }
    confirmedWork = work.confirmed();
    transitRounds = Math.max(transitRounds, work.transitMs() / Lanes.ROUND_MS);
    findSilent();
  }

  /** Counts a round; returns whether to reconnect now. */
  synchronized boolean nextRound() {
    round++;
    if (round - lateInRound >= LATE_ROUNDS) {
      silentRounds = usualSilentRounds;
    }
    findSilent();
    if (!silent.isEmpty()) {
      silentInRound = round;
    } else if (round - silentInRound >= CALM_ROUNDS) {
      backoff = 1;
    }
    if (silent.stream().noneMatch(this::isDead)) {
      return false;
    }
    reconnectedInRound = round;
    backoff = Math.min(2 * backoff, BACKOFF_MAX);
    return true;
  }

  private boolean isDead(Lane lane) {
    long since = Math.max(heardInRound.getOrDefault(lane, 0L), reconnectedInRound);
    long patience = silentRounds + (lane == Lane.LARGE ? LARGE_RECONNECT_ROUNDS : RECONNECT_ROUNDS);
    return round - since >= backoff * patience + transit(lane);
  }

  private long transit(Lane lane) {
    return lane == Lane.LARGE ? transitRounds : 0;
  }

  private void findSilent() {
    silent =
        Stream.of(Lane.values())
            .filter(
                lane -> round - heardInRound.getOrDefault(lane, 0L) >= silentRounds + transit(lane))
            .toList();
  }

  boolean isSilent(Lane lane) {
    return silent.contains(lane);
  }

  List<Lane> silent() {
    return silent;
  }

  /** A new peer is not silent, but it is confirmed only once all its lanes have responded. */
  synchronized boolean isConfirmed() {
    return heardInRound.size() == Lane.values().length && silent().isEmpty();
  }

  synchronized boolean hasEverResponded() {
    return !heardInRound.isEmpty();
  }
}

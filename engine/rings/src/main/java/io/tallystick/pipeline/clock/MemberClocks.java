package io.tallystick.pipeline.clock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The newest measurement of each other node's clocks, and what follows for the voters as a whole.
 * Times are {@link SteadyClock#elapsedNanos}. Not thread-safe.
 */
final class MemberClocks {

  /** A node that has been silent for longer may have had its clock set. */
  static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Measurement(ClockRange wall, ClockRange steady, long atNanos) {}

  private final int self;
  private final SteadyClock own;
  private final Map<Integer, Measurement> newest = new HashMap<>();
  private List<Integer> voters = List.of();

  MemberClocks(int self, SteadyClock own) {
    this.self = self;
    this.own = own;
  }

  void update(List<Integer> newVoters, long nowNanos) {
    voters = newVoters;
    newest.values().removeIf(one -> nowNanos - one.atNanos > VALID_NANOS);
  }

  /** The node read its clocks at some instant between the two times. */
  void reported(int node, ClockReport report, long askedNanos, long nowNanos) {
    newest.put(
        node,
        new Measurement(
            new ClockRange(report.wallNanos() - nowNanos, report.wallNanos() - askedNanos),
            new ClockRange(report.steadyNanos() - nowNanos, report.steadyNanos() - askedNanos),
            nowNanos));
  }

  boolean isVoter(int node) {
    return voters.contains(node);
  }

  /**
   * Whether this node's wall clock makes a majority with the steady clocks of others, so that its
   * step was a correction.
   */
  boolean confirmStep() {
    long confirming =
        others(Measurement::steady).stream()
            .filter(clock -> clock.agreesWith(own.wallOrigin()))
            .count();
    return confirming > 0 && confirming + 1 >= majority();
  }

  Optional<ClockRange> agreedWall() {
    return ClockRange.agreed(all(Measurement::wall, own.wallOrigin()), majority());
  }

  Optional<ClockRange> agreedSteady() {
    return ClockRange.agreed(all(Measurement::steady, own.origin()), majority());
  }

  /** The origin that a majority of steady clocks has reached, whether or not they agree. */
  Optional<Long> reached() {
    return ClockRange.ofMajority(all(Measurement::steady, own.origin()), majority())
        .map(ClockRange::earliest);
  }

  private int majority() {
    return voters.size() / 2 + 1;
  }

  private List<ClockRange> all(Function<Measurement, ClockRange> kind, long ownOrigin) {
    List<ClockRange> clocks = others(kind);
    if (isVoter(self)) {
      clocks.add(ClockRange.exactly(ownOrigin));
    }
    return clocks;
  }

  private List<ClockRange> others(Function<Measurement, ClockRange> kind) {
    List<ClockRange> clocks = new ArrayList<>();
    for (int voter : voters) {
      if (voter != self && newest.containsKey(voter)) {
        clocks.add(kind.apply(newest.get(voter)));
      }
    }
    return clocks;
  }
}

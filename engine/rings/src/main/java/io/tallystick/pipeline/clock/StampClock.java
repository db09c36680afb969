package io.tallystick.pipeline.clock;

import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.error.RingError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The time for the timestamps of batches, which no single clock of a cluster decides. Thread-safe.
 *
 * <ol>
 *   <li>While the {@link SteadyClock}s of a majority of voters agree, it advances to what a
 *       majority has provably reached. It goes back only to what a majority has provably not
 *       passed.
 *   <li>Without agreement it continues on the monotonic clock. A node that has just started takes
 *       that time from another voter.
 *   <li>After a cold start without agreement it is what a majority has reached: the earlier of two
 *       clocks. Until a majority is known, no timestamp is assigned.
 * </ol>
 *
 * <p>A single node is its own majority. The batcher keeps timestamps from decreasing.
 */
public final class StampClock {

  /** How long a comparison of the clocks is reused, since every batch and request reads it. */
  private static final long COMPARISON_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long JUMPED_RETRY_MS = 5_000;
  private static final long RETRY_MS = 1_000;

  private final SteadyClock own;
  private final Supplier<List<Integer>> voters;
  private final MemberClocks members;

  /** Once present, it stays so. */
  private Optional<Long> agreedOrigin = Optional.empty();

  private Optional<ClockRange> agreedWall = Optional.empty();
  private long comparedAtNanos;
  private long comparedWallOrigin;
  private long comparedOrigin;
  private volatile long skippedNanos;

  /**
   * @param voters the numbers of the voting nodes; empty while they are unknown
   */
  public StampClock(SteadyClock own, int self, Supplier<List<Integer>> voters) {
    this.own = own;
    this.voters = voters;
    this.members = new MemberClocks(self, own);
  }

  public static StampClock alone(SteadyClock own) {
    return new StampClock(own, 1, () -> List.of(1));
  }

  /** Brings the comparison up to date, and returns the elapsed time. */
  private long refresh() {
    long now = own.elapsedNanos();
    boolean hasMoved =
        Math.abs(own.wallOrigin() - comparedWallOrigin) + Math.abs(own.origin() - comparedOrigin)
            >= COMPARISON_NANOS;
    if (hasMoved || agreedOrigin.isEmpty() || now - comparedAtNanos >= COMPARISON_NANOS) {
      compare(now);
    }
    return now;
  }

  private void compare(long now) {
    members.update(voters.get(), now);
    if (members.confirmStep()) {
      own.acceptStep();
    }
    members
        .agreedSteady()
        .ifPresent(
            range ->
                agreedOrigin = Optional.of(range.nearestTo(agreedOrigin.orElse(range.earliest()))));
    agreedWall = members.agreedWall();
    comparedAtNanos = now;
    comparedWallOrigin = own.wallOrigin();
    comparedOrigin = own.origin();
  }

  private Optional<Long> origin() {
    return agreedOrigin.or(members::reached);
  }

  /**
   * Nanoseconds since 1970, whether or not timestamps may be assigned. Must be called regularly to
   * notice the start of a step.
   */
  public synchronized long nanos() {
    return refresh() + origin().orElse(own.origin()) + skippedNanos;
  }

  /**
   * The time for a new timestamp, in nanoseconds since 1970.
   *
   * @throws TallystickException UNAVAILABLE: {@code starting} until the clocks of a majority are
   *     known, and {@code clock_jumped} while a majority has jumped beyond the limit, since a
   *     timestamp can never be taken back
   */
  public synchronized long now() {
    long now = refresh();
    long origin =
        origin()
            .orElseThrow(
                () ->
                    RingError.STARTING.retry(
                        "the leader is waiting for the other nodes' clocks", RETRY_MS));
    long jump = agreedWall.map(wall -> wall.earliest() - origin).orElse(0L);
    if (own.isBeyondLimit(jump)) {
      throw RingError.CLOCK_JUMPED.retry(
          "the wall clock jumped forward by "
              + TimeUnit.NANOSECONDS.toSeconds(jump)
              + " s; correct it, or restart the node to accept the new time",
          JUMPED_RETRY_MS);
    }
    return now + origin + skippedNanos;
  }

  /**
   * Moves the time for timestamps ahead of the wall clock, for good. Unlike a step of the wall
   * clock, this counts at once and has no limit. Only a temporary node does it.
   */
  public synchronized void skip(long nanos) {
    skippedNanos += nanos;
  }

  /** The sum of all skips, ns. */
  public long skippedNanos() {
    return skippedNanos;
  }

  /** This node's clocks, for another node. */
  public synchronized ClockReport report() {
    long now = refresh();
    return new ClockReport(
        now + own.wallOrigin(),
        now + own.origin(),
        agreedOrigin.stream().mapToLong(origin -> now + origin).findAny());
  }

  /** Call it before asking a node for its {@link #report}, and pass the response to the result. */
  public synchronized Consumer<ClockReport> measure(int node) {
    long askedNanos = refresh();
    return report -> reported(node, report, askedNanos);
  }

  private synchronized void reported(int node, ClockReport report, long askedNanos) {
    long now = refresh();
    members.reported(node, report, askedNanos, now);
    if (agreedOrigin.isEmpty() && members.isVoter(node)) {
      report.agreedNanos().ifPresent(agreed -> agreedOrigin = Optional.of(agreed - now));
    }
    compare(now);
  }

  /** Whether the wall clocks of a majority of voters agree. */
  public synchronized boolean isAgreed() {
    refresh();
    return agreedWall.isPresent();
  }

  /**
   * How far this node's wall clock is provably ahead of an agreeing majority: negative if it is
   * behind, and 0 without such a majority.
   */
  public synchronized long offsetNanos() {
    refresh();
    return agreedWall
        .map(wall -> comparedWallOrigin - wall.nearestTo(comparedWallOrigin))
        .orElse(0L);
  }

  /** {@code clock_differs} if this node's wall clock is too wrong to judge signatures and keys. */
  public Optional<TallystickException> wrongWallClock() {
    long offset = offsetNanos();
    if (Math.abs(offset) <= ClockRange.TOLERANCE_NANOS) {
      return Optional.empty();
    }
    return Optional.of(
        RingError.CLOCK_DIFFERS.retry(
            "this node's clock is "
                + Math.round(Math.abs(offset) / 1e9)
                + (offset < 0 ? " s behind" : " s ahead of")
                + " the other nodes'; use another node until it is corrected",
            RETRY_MS));
  }
}

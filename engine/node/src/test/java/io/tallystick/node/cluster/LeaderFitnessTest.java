package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.ingress.StampClock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members compare the clocks that they use for timestamps, which ignore steps of the system clock.
 */
class LeaderFitnessTest {
  private static final long JUMP_MAX_MS = TimeUnit.HOURS.toMillis(1);

  /** Checking disk and clock does not use the ordering. */
  private static final Ordering NO_ORDER = null;

  private final AtomicLong aheadNanos = new AtomicLong();
  private final ReplicaService own = service(1);
  private final List<ReplicaService> others = List.of(service(2), service(3));

  @AfterEach
  void close() {
    own.close();
    others.forEach(ReplicaService::close);
  }

  private static ReplicaService service(int node) {
    return new ReplicaService(
        new ReplicaId(node, 1),
        GroupFormat.alone(),
        new PeerReleases(other -> null, other -> true),
        (other, address) -> {},
        () -> {});
  }

  private static long rightNanos() {
    return TimeUnit.DAYS.toNanos(20_000) + System.nanoTime();
  }

  /** This node's clock, which is correct at its start unless it was set wrong before. */
  private StampClock started() {
    return new StampClock(
        () -> rightNanos() + aheadNanos.get(), System::nanoTime, () -> 0, JUMP_MAX_MS);
  }

  /** Whether it may lead once all members have exchanged their clocks often enough. */
  private boolean mayLead(StampClock clock) {
    for (int i = 0; i < 2 * MemberClocks.ANNOUNCEMENTS; i++) {
      for (int node = 2; node <= 3; node++) {
        ReplicaService other = others.get(node - 2);
        other.standing(own.standing(node, clock.nanos()));
        own.standing(other.standing(1, rightNanos()));
        own.hello(
            new MemberMessage.Hello(node, new ReplicaId(node, 1), "h:1", "", true, true, true));
      }
    }
    return new LeaderFitness(NO_ORDER, own, () -> true, clock).look();
  }

  @ParameterizedTest
  @ValueSource(longs = {30, -30})
  void aStepOfTheWallClockCostsNoLeadAndAWrongClockDoes(long minutes) {
    StampClock clock = started();
    assertThat(mayLead(clock)).isTrue();
    aheadNanos.set(TimeUnit.MINUTES.toNanos(minutes));
    assertThat(mayLead(clock)).as("it stamps as before the step").isTrue();
    assertThat(mayLead(started())).as("it was wrong from its start").isFalse();
  }
}

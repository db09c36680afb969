package io.tallystick.ordering.raft;

import static io.tallystick.ordering.raft.TestReplica.D;
import static io.tallystick.ordering.raft.TestReplica.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Departures in a log of the first format, whose memberships do not list them. */
class MembershipLogTest {
  private static final Membership WITH_D = THREE.withLearner(D);

  private static MembershipLog opened(Map<Long, Membership> stored) {
    return new MembershipLog(new TreeMap<>(stored));
  }

  @Test
  void aDepartureIsKnownAfterARestartAndLaterChanges() {
    Membership later = THREE.withLearner(new ReplicaId(5, 1));
    MembershipLog log = opened(Map.of(0L, THREE, 6L, WITH_D, 16L, THREE, 20L, later));
    log.committed(20);
    assertThat(log.latestWithDepartures().departed()).containsExactly(D);
    assertThat(log.latest()).isEqualTo(later);
  }

  @Test
  void aTruncatedChangeLeavesNoDeparture() {
    MembershipLog log = opened(Map.of(0L, THREE, 6L, WITH_D, 16L, THREE));
    log.truncated(16);
    assertThat(log.latestWithDepartures()).isEqualTo(WITH_D);
    log.truncated(6);
    assertThat(log.latestWithDepartures()).isEqualTo(THREE);
  }

  @Test
  void aNodeThatCameBackAsANewReplicaHasNotDeparted() {
    Membership back = THREE.withLearner(new ReplicaId(D.node(), 2));
    MembershipLog log = opened(Map.of(6L, WITH_D, 16L, THREE, 20L, back));
    assertThat(log.latestWithDepartures()).isEqualTo(back);
  }

  @Test
  void membersThatWereOnlyGivenProveNoDeparture() {
    assertThat(opened(Map.of(0L, WITH_D, 3L, THREE)).latestWithDepartures()).isEqualTo(THREE);
  }

  @Test
  void aLogThatRestartsKeepsItsDepartures() {
    MembershipLog log = opened(Map.of(6L, WITH_D, 16L, THREE));
    log.committed(16);
    log.reset(new LogStart(90, 4, THREE));
    assertThat(log.latestWithDepartures().departed()).containsExactly(D);
  }
}

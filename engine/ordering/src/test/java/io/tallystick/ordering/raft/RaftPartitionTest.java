package io.tallystick.ordering.raft;

import static io.tallystick.ordering.raft.TestReplica.A;
import static io.tallystick.ordering.raft.TestReplica.B;
import static io.tallystick.ordering.raft.TestReplica.C;
import static io.tallystick.ordering.raft.TestReplica.D;
import static io.tallystick.ordering.raft.TestReplica.ELECTION_MAX_MS;
import static io.tallystick.ordering.raft.TestReplica.HEARTBEAT_MS;
import static io.tallystick.ordering.raft.TestReplica.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.MembershipChange.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Three replicas; the test decides which messages are delivered. */
class RaftPartitionTest {
  private final Map<ReplicaId, TestReplica> group = new TreeMap<>();
  private final Set<ReplicaId> cutOff = new HashSet<>();
  private final Set<ReplicaId> hungDisks = new HashSet<>();
  private final Set<ReplicaId> losesItsEntries = new HashSet<>();

  RaftPartitionTest() {
    for (ReplicaId id : List.of(A, B, C)) {
      group.put(id, new TestReplica(id, THREE, HardState.EMPTY, new MemoryLog()));
    }
    elect(A);
  }

  /** Delivers messages and completes disk writes until no message is left. */
  private void exchange() {
    List<RaftMessage> messages = new ArrayList<>();
    do {
      messages.clear();
      for (TestReplica replica : group.values()) {
        if (!hungDisks.contains(replica.core.self())) {
          replica.persist();
        }
        messages.addAll(replica.sent);
        replica.sent.clear();
      }
      for (RaftMessage message : messages) {
        TestReplica to = group.get(message.to());
        boolean lost = message.bulk() && losesItsEntries.contains(message.from());
        if (to != null
            && !lost
            && cutOff.contains(message.from()) == cutOff.contains(message.to())) {
          to.step(message);
        }
      }
    } while (!messages.isEmpty());
  }

  private void elect(ReplicaId id) {
    group.get(id).passMs(ELECTION_MAX_MS);
    exchange();
    assertThat(group.get(id).core.role()).isEqualTo(Role.LEADER);
  }

  private long change(ReplicaId leader, Step step, ReplicaId id) {
    long index = group.get(leader).core.change(new MembershipChange(step, id));
    group.get(leader).carryOut();
    exchange();
    return index;
  }

  @Test
  void ofTwoChangesOnTheTwoSidesOfAPartitionOnlyTheMajoritysRemains() {
    cutOff.add(A);
    long lost = change(A, Step.REMOVE, B);
    assertThat(group.get(A).core.membership()).isEqualTo(THREE.without(B));
    assertThat(group.get(A).core.commitIndex()).as("one of two is no majority").isLessThan(lost);

    group.get(B).passMs(ELECTION_MAX_MS);
    elect(C);
    long made = change(C, Step.ADD_LEARNER, D);
    assertThat(group.get(C).core.commitIndex()).isEqualTo(made);

    cutOff.clear();
    group.get(C).passMs(HEARTBEAT_MS);
    exchange();
    group.get(C).passMs(HEARTBEAT_MS);
    exchange();
    for (TestReplica replica : group.values()) {
      assertThat(replica.core.membership()).isEqualTo(THREE.withLearner(D));
      assertThat(replica.log.terms()).isEqualTo(group.get(C).log.terms());
    }
    assertThat(group.get(A).core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(lost).isEqualTo(group.get(C).log.lastIndex() - 1);
  }

  /**
   * A leader that was paused for a second receives reads when it resumes, before any other message.
   * It must not answer them with its outdated state.
   */
  @Test
  void readsThatWaitAtALeaderThatWasPausedAreNotAnsweredFromItsPast() {
    group.get(A).core.read(70);
    cutOff.add(A);
    exchange();
    group.get(B).passMs(ELECTION_MAX_MS);
    elect(C);
    group.get(C).propose(10);
    exchange();
    long settled = group.get(C).core.commitIndex();
    assertThat(settled).isGreaterThan(group.get(A).core.commitIndex());

    group.get(A).core.read(71);
    group.get(A).carryOut();
    cutOff.clear();
    exchange();
    group.get(A).passMs(HEARTBEAT_MS);
    exchange();
    assertThat(group.get(A).reads).isEmpty();
    assertThat(group.get(A).failedReads).containsExactly(70L, 71L);

    group.get(C).core.read(72);
    group.get(C).carryOut();
    exchange();
    assertThat(group.get(C).reads).containsExactly(new ReadState(72, settled));
  }

  private void pass(int ms) {
    for (int passed = 0; passed < ms; passed += HEARTBEAT_MS / 2) {
      group.values().forEach(replica -> replica.passMs(HEARTBEAT_MS / 2));
      exchange();
    }
  }

  private TestReplica leader() {
    return group.values().stream()
        .filter(replica -> replica.core.role() == Role.LEADER)
        .findAny()
        .orElseThrow();
  }

  /**
   * Its followers commit without it, but it only passes on entries that are durable on its own
   * disk.
   */
  @Test
  void aLeaderWhoseDiskHangsMakesRoomForAnotherAndMayLeadAgainOnceItWorks() {
    hungDisks.add(A);
    long index = group.get(A).propose(10);
    pass(Leader.OWN_DISK_WAIT_MAX_MS - HEARTBEAT_MS);
    assertThat(leader()).isSameAs(group.get(A));
    assertThat(group.get(A).core.commitIndex()).isEqualTo(index);
    assertThat(group.get(A).committedTo).isLessThan(index);

    pass(2 * HEARTBEAT_MS + 2 * ELECTION_MAX_MS);
    TestReplica next = leader();
    assertThat(next).isNotSameAs(group.get(A));
    assertThat(next.committedTo).isGreaterThan(index);
    next.core.transferLeadership(A);
    pass(2 * Leader.OWN_DISK_WAIT_MAX_MS);
    assertThat(leader()).as("its own vote never became durable").isNotSameAs(group.get(A));

    hungDisks.clear();
    pass(ELECTION_MAX_MS);
    leader().core.transferLeadership(A);
    pass(HEARTBEAT_MS);
    assertThat(leader()).isSameAs(group.get(A));
    assertThat(group.get(A).committedTo).isGreaterThan(index);
  }

  @Test
  void aLeaderWhoseEntriesAreLostStepsDownAndLetsAnotherSettle() {
    losesItsEntries.add(A);
    long index = group.get(A).propose(10);
    pass(CommitWatch.TIMEOUTS * ELECTION_MAX_MS - HEARTBEAT_MS);
    assertThat(leader()).isSameAs(group.get(A));

    pass(2 * HEARTBEAT_MS + ELECTION_MAX_MS);
    assertThat(leader()).isNotSameAs(group.get(A));
    assertThat(leader().committedTo).isGreaterThanOrEqualTo(index);
  }

  @Test
  void aLeaderWhoseEntriesAreLostStaysIfNoOtherCouldBeElected() {
    losesItsEntries.add(A);
    cutOff.add(C);
    long term = group.get(A).core.term();
    group.get(A).propose(10);
    pass(20 * ELECTION_MAX_MS);
    assertThat(leader().core.term()).isEqualTo(term);
  }

  @Test
  void aLeaderStaysWhileItsEntriesAreOnlySlow() {
    long term = group.get(A).core.term();
    for (int i = 0; i < 5; i++) {
      losesItsEntries.add(A);
      group.get(A).propose(10);
      pass(CommitWatch.TIMEOUTS * ELECTION_MAX_MS - 3 * HEARTBEAT_MS);
      losesItsEntries.clear();
      pass(HEARTBEAT_MS);
    }
    assertThat(leader().core.term()).isEqualTo(term);
  }

  @Test
  void aLeaderStaysWhileItsSlowDiskStillGetsOn() {
    for (int i = 0; i < 5; i++) {
      hungDisks.add(A);
      group.get(A).propose(10);
      pass(Leader.OWN_DISK_WAIT_MAX_MS - 2 * HEARTBEAT_MS);
      group.get(A).propose(10);
      group.get(A).persist(group.get(A).sequence - 1);
    }
    assertThat(leader()).isSameAs(group.get(A));
  }

  @Test
  void aLeaderWithoutWhoseDiskNothingIsSettledStays() {
    hungDisks.add(A);
    cutOff.add(C);
    group.get(A).propose(10);
    pass(2 * Leader.OWN_DISK_WAIT_MAX_MS);
    assertThat(leader()).isSameAs(group.get(A));
    hungDisks.clear();
    pass(HEARTBEAT_MS);
    assertThat(group.get(A).committedTo).isEqualTo(group.get(A).log.lastIndex());
  }

  @Test
  void whatWasSettledBeforeAllWereRestartedAtOnceIsSettledAfterwards() {
    for (int i = 0; i < 5; i++) {
      group.get(A).propose(10);
    }
    exchange();
    long settled = group.get(A).core.commitIndex();
    List<Long> terms = group.get(A).log.terms();
    for (ReplicaId id : List.of(A, B, C)) {
      TestReplica before = group.get(id);
      group.put(id, new TestReplica(id, THREE, before.written, before.log.copy()));
    }
    elect(C);
    assertThat(group.get(C).core.commitIndex()).isGreaterThan(settled);
    for (TestReplica replica : group.values()) {
      assertThat(replica.log.terms()).startsWith(terms.toArray(Long[]::new));
      assertThat(replica.log.terms()).isEqualTo(group.get(C).log.terms());
    }
  }
}

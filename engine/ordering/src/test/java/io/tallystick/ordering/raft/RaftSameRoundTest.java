package io.tallystick.ordering.raft;

import static io.tallystick.ordering.raft.TestReplica.A;
import static io.tallystick.ordering.raft.TestReplica.B;
import static io.tallystick.ordering.raft.TestReplica.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two leaders reach a follower before its driver takes the next {@link Ready}, so the first one's
 * entries are not in the stored log yet. The follower has entries of the terms 1 and 2. B leads
 * term 3, and C term 4.
 */
class RaftSameRoundTest {
  private final TestReplica follower = TestReplica.ofThree(2, 1, 2);

  private static List<Long> terms(String text) {
    return Stream.of(text.split(" ")).map(Long::valueOf).toList();
  }

  private void receive(
      ReplicaId leader, long term, long previous, long previousTerm, String entryTerms) {
    List<LogEntry> entries = new ArrayList<>();
    for (long entryTerm : terms(entryTerms)) {
      entries.add(LogEntry.noOp(previous + 1 + entries.size(), entryTerm));
    }
    follower.core.step(
        new RaftMessage.AppendRequest(leader, A, term, previous, previousTerm, entries, 0));
  }

  @ParameterizedTest
  @CsvSource({
    // B: previous, its term, entries | C: the same | log afterwards
    "2, 2, '3 3', 4, 3, '4',   '1 2 3 3 4'",
    "2, 2, '3 3', 3, 3, '4',   '1 2 3 4'",
    "2, 2, '3 3', 2, 2, '4',   '1 2 4'",
    "2, 2, '3 3', 1, 1, '4',   '1 4'",
    "1, 1, '3 3', 2, 3, '4',   '1 3 4'",
    "1, 1, '3 3', 1, 1, '2 4', '1 2 4'",
  })
  void theLaterLeaderWinsAndOnlyItIsAcknowledged(
      long previousOfB,
      long termOfB,
      String entriesOfB,
      long previousOfC,
      long termOfC,
      String entriesOfC,
      String after) {
    receive(B, 3, previousOfB, termOfB, entriesOfB);
    receive(C, 4, previousOfC, termOfC, entriesOfC);
    follower.carryOut();
    assertThat(follower.sent).as("before the fsync").isEmpty();
    follower.persist();

    assertThat(follower.log.terms()).isEqualTo(terms(after));
    assertThat(follower.sent)
        .containsExactly(new RaftMessage.AppendAccepted(A, C, 4, terms(after).size()));
  }

  /** C asks for an entry of its own term at index 4. */
  @ParameterizedTest
  @CsvSource({
    // B's entries after index 2 | conflict term, conflict index
    "'3 3', 3, 3",
    "'2 3', 3, 4",
    "'2 2', 2, 2",
  })
  void aRefusalNamesTheFirstIndexOfTheConflictingTerm(
      String entriesOfB, long conflictTerm, long conflictIndex) {
    receive(B, 3, 2, 2, entriesOfB);
    receive(C, 4, 4, 4, "4");
    follower.carryOut();
    follower.persist();

    assertThat(follower.sent)
        .containsExactly(new RaftMessage.AppendRejected(A, C, 4, 4, conflictTerm, conflictIndex));
  }

  @Test
  void anEntryThatIsReplacedInTheSameRoundIsNeverHandedOutAsCommitted() {
    receive(B, 3, 2, 2, "3");
    follower.core.step(
        new RaftMessage.AppendRequest(C, A, 4, 2, 2, List.of(LogEntry.noOp(3, 4)), 3));
    follower.carryOut();
    assertThat(follower.committedTo).as("before the fsync").isEqualTo(2);
    follower.persist();

    assertThat(follower.committedTo).isEqualTo(3);
    assertThat(follower.log.terms()).containsExactly(1L, 2L, 4L);
  }
}

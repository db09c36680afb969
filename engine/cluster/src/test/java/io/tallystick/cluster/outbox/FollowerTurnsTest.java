package io.tallystick.cluster.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.RaftMessage.AppendAccepted;
import io.tallystick.ordering.raft.RaftMessage.AppendRequest;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerTurnsTest {
  private static final ReplicaId LEADER = new ReplicaId(9, 1);

  private final FollowerTurns turns = new FollowerTurns();

  /**
   * Proposes eight entries, and lists the followers that get each at once.
   *
   * @param lags by follower, after how many further entries it acknowledges one
   */
  private String play(int[] lags, boolean mayWait) {
    List<String> all = new ArrayList<>();
    for (int index = 1; index <= 8; index++) {
      StringBuilder atOnce = new StringBuilder();
      for (int node = 1; node <= lags.length; node++) {
        List<LogEntry> entries = List.of(LogEntry.noOp(index, 1));
        AppendRequest request =
            new AppendRequest(LEADER, new ReplicaId(node, 1), 1, index - 1, 1, entries, 0);
        atOnce.append(turns.defers(request, mayWait) ? "" : node);
      }
      all.add(atOnce.toString());
      for (int node = 1; node <= lags.length; node++) {
        int sent = index - lags[node - 1];
        if (sent > 0 && all.get(sent - 1).contains(Integer.toString(node))) {
          turns.acknowledged(new AppendAccepted(new ReplicaId(node, 1), LEADER, 1, sent));
        }
      }
    }
    return String.join(" ", all);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "two that keep up,     0 0,     true,  1 2 1 2 1 2 1 2",
    "without load,         0 0,     false, 12 12 12 12 12 12 12 12",
    "the first is dead,    99 0,    true,  1 2 12 2 12 2 12 2",
    "the second is dead,   0 99,    true,  1 2 1 12 1 12 1 12",
    "the first is distant, 5 0,     true,  1 2 12 2 12 2 12 2",
    "both are distant,     5 5,     true,  1 2 12 12 12 12 12 12",
    "one follower,         0,       true,  1 1 1 1 1 1 1 1",
  })
  void onlyAFollowerThatKeepsUpCarriesACommitAlone(
      String name, String lags, boolean mayWait, String atOnce) {
    assertThat(play(Stream.of(lags.split(" ")).mapToInt(Integer::parseInt).toArray(), mayWait))
        .isEqualTo(atOnce);
  }

  @Test
  void aFollowerThatWasRemovedCarriesNoCommit() {
    play(new int[2], true);
    List<Boolean> deferred = new ArrayList<>();
    for (int index = 9; index <= 14; index++) {
      List<LogEntry> entries = List.of(LogEntry.noOp(index, 1));
      deferred.add(
          turns.defers(
              new AppendRequest(LEADER, new ReplicaId(1, 1), 1, index - 1, 1, entries, 0), true));
    }
    assertThat(deferred).hasSize(6).containsOnly(false);
  }

  @Test
  void fourFollowersAllGetEveryEntryAtOnce() {
    assertThat(play(new int[4], true)).endsWith(" 1234 1234 1234 1234 1234 1234 1234");
  }
}

package io.tallystick.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OrderingStatusTest {
  /** A letter for each node from 2 on: voter or learner, in capitals if it has confirmed. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LEADER   | ''   | []
          LEADER   | l    | []
          LEADER   | L    | [2]
          LEADER   | v    | no majority
          LEADER   | vv   | no majority
          LEADER   | vvL  | no majority
          LEADER   | vV   | [3]
          LEADER   | VV   | [2, 3]
          LEADER   | Vvv  | no majority
          LEADER   | Vvvv | no majority
          LEADER   | VvVv | [2, 4]
          FOLLOWER | ''   | no majority
          """)
  void nodesFollowOnceAMajorityHasConfirmedTheLeadersLog(Role role, String others, String nodes) {
    List<FollowerStatus> followers = new ArrayList<>();
    for (int at = 0; at < others.length(); at++) {
      char one = others.charAt(at);
      boolean votes = Character.toLowerCase(one) == 'v';
      long match = Character.isUpperCase(one) ? 7 : 0;
      followers.add(new FollowerStatus(new ReplicaId(at + 2, 1), votes, match, true, false));
    }
    OrderingStatus status = new OrderingStatus(role, 1, null, 7, 7, 7, 1, 1, followers);

    assertThat(
            status.followingNodes().map(set -> new TreeSet<>(set).toString()).orElse("no majority"))
        .isEqualTo(nodes);
  }
}

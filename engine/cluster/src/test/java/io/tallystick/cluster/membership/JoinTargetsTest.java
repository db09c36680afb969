package io.tallystick.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Node 1 is outside the cluster, and does not reach node 3. {@link Views} explains the notation.
 */
final class JoinTargetsTest {
  private final JoinTargets targets =
      new JoinTargets(Views.address(1), node -> Views.node(node) != 3);

  private String asked(RaftView raft, Optional<ClusterView> view) {
    return targets.seeds(raft, view).stream().map(Views::node).toList().toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''   | [1]
          l    | [1]
          L    | [1, 2]
          v    | []
          vv   | []
          xx   | []
          vvL  | []
          xV   | [1, 3]
          VV   | [1, 2, 3]
          Vvv  | []
          Vvvv | []
          VvVv | [1, 2, 4]
          """)
  void aLeaderAsksTheNodesThatConfirmedItsLogOnceTheyAreAMajority(String followers, String seeds) {
    assertThat(asked(Views.leading(followers), Optional.empty())).isEqualTo(seeds);
  }

  @Test
  void aLeaderJoinsItsFollowersClusterDespiteABrokenLink() {
    assertThat(asked(Views.leading("Vv"), Optional.of(Views.cluster(2, "-UU", null))))
        .isEqualTo("[2]");
  }

  @ParameterizedTest
  @CsvSource({"-U, [2]", "GU-U, [2]", "-UG, [2]", "-UU, []", "-UJ, []", "--, []"})
  void aFollowerJoinsOnlyIfItReachesAllMembers(String members, String seeds) {
    assertThat(asked(Views.following(2), Optional.of(Views.cluster(2, members, null))))
        .isEqualTo(seeds);
  }

  @Test
  void aFollowerWaitsForItsLeadersView() {
    assertThat(asked(Views.following(2), Optional.empty())).isEqualTo("[]");
  }
}

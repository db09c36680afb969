package io.tallystick.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.remote.UniqueAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 decides. {@link Views} explains the notation. */
final class RemovalsTest {
  private static final int BROKEN_TICKS = 8;

  private final Removals removals = new Removals(BROKEN_TICKS);

  private Optional<Integer> removedWithin(int ticks, RaftView raft, ClusterView view) {
    Optional<Removals.Removal> removal = Optional.empty();
    for (int tick = 0; tick < ticks && removal.isEmpty(); tick++) {
      removal = removals.tick(Views.address(1), raft, view);
    }
    return removal.map(one -> Views.node(one.run().address()));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                  | Raft | viewer | members | broken links | removed
          a silent machine                        | Vv   | 1      | UUU     | 1>3 2>3      | 3
          the link to the leader                  | Vv   | 1      | UUU     | 1>3 3>1      | 3
          a node that died while leaving          | Vv   | 1      | UUL     | 1>3 2>3      | 3
          a dead node that Raft has removed       | V    | 1      | UUU     | 1>3          | 3
          the link between the followers          | VV   | 1      | UUU     | 2>3 3>2      |
          a busy node that still answers Raft     | VV   | 1      | UUU     | 1>3 2>3      |
          a stalled disk, or one dead connection  | Vv   | 1      | UUU     |              |
          a leader without a majority             | vv   | 1      | UUU     | 1>2 1>3      |
          a link that blocks its own end's join   | VV   | 1      | UUJ     | 2>3          | 3
          a link that blocks another node's join  | VVVV | 1      | UUUUJ   | 2>3 3>2      | 3
          a link that blocks a removal            | VVVv | 1      | UUUUG   | 3>2 1>5      | 3
          the same, but the majority needs both   | VVvv | 1      | UUUGG   | 2>3 3>2      |
          a learner does not make a majority      | VVvL | 1      | UUUGU   | 2>3 3>2      |
          a link that blocks the leader's return  | VV   | 2      | GUU     | 2>3 2>1      | 3
          the same, through the other follower    | VV   | 3      | GUU     | 3>2 3>1      | 2
          the links of a node that is gone        | VV   | 1      | UUG     | 3>2 2>3      |
          """)
  void theLeaderRemovesOnlyALostNodeOrOneEndOfALinkThatBlocks(
      String name, String raft, int viewer, String members, String broken, Integer removed) {
    assertThat(removedWithin(1_000, Views.leading(raft), Views.cluster(viewer, members, broken)))
        .as(name)
        .isEqualTo(Optional.ofNullable(removed));
  }

  @Test
  void aFollowerRemovesNoNodeAndANewLeaderGivesTheOthersTimeToReconnect() {
    ClusterView view = Views.cluster(1, "UUU", "1>3");
    assertThat(removedWithin(1_000, Views.following(2), view)).isEmpty();
    assertThat(removedWithin(Removals.GRACE_TICKS - 1, Views.leading("Vv"), view)).isEmpty();
    assertThat(removedWithin(1, Views.leading("Vv"), view)).hasValue(3);
  }

  @Test
  void shortOutagesDoNotAddUp() {
    for (int outage = 0; outage < 10; outage++) {
      assertThat(
              removedWithin(BROKEN_TICKS - 1, Views.leading("Vv"), Views.cluster(1, "UUU", "1>3")))
          .isEmpty();
      assertThat(removedWithin(1, Views.leading("VV"), Views.cluster(1, "UUU", null))).isEmpty();
    }
  }

  @Test
  void aRemovedRunIsNotifiedUntilItsNodeIsBackEvenIfAkkaHasForgottenIt() {
    RemovedRuns removed = new RemovedRuns();
    UniqueAddress old = new UniqueAddress(Views.address(3), 1);
    assertThat(removed.update(Set.of(old), Views.cluster(1, "UU", null))).containsExactly(old);
    assertThat(removed.update(Set.of(), Views.cluster(1, "UU", null))).containsExactly(old);
    assertThat(removed.update(Set.of(), Views.cluster(1, "UUJ", null))).isEmpty();
  }

  @Test
  void afterAnOutageOfTheWholeNetworkTheLastLinkHasTimeToReturn() {
    RaftView leaderless = new RaftView(Optional.empty(), List.of());
    assertThat(removedWithin(120, leaderless, Views.cluster(1, "UUU", "1>2 1>3"))).isEmpty();

    ClusterView view = Views.cluster(1, "UUU", "1>3");
    assertThat(removedWithin(Removals.RECOVERY_TICKS, Views.leading("Vv"), view)).isEmpty();
    assertThat(removedWithin(Removals.GRACE_TICKS, Views.leading("Vv"), view)).hasValue(3);
  }

  @Test
  void aRestartThatEndsAnOutageDoesNotWaitForTheBrokenLink() {
    RaftView leaderless = new RaftView(Optional.empty(), List.of());
    assertThat(removedWithin(30, leaderless, Views.cluster(1, "UUU", "1>2 1>3"))).isEmpty();

    ClusterView view = Views.cluster(1, "UGU", "1>3");
    assertThat(removedWithin(Removals.GRACE_TICKS, Views.leading("Vv"), view)).hasValue(3);
  }
}

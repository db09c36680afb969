package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Determines from other nodes' reports which shards are available. */
class ShardLocationsTest {
  private static final Address A = new Address("akka", "tallystick", "a", 1);
  private static final Address B = new Address("akka", "tallystick", "b", 1);

  private long now = 1_000_000_000L;
  private final ShardLocations locations = new ShardLocations(3, now);

  private void pass(long ms) {
    now += TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** For a command that arrives now. */
  private ShardLocations.Way way(int shard) {
    return locations.way(shard, now, now);
  }

  private boolean answer(int shard, Address home) {
    return locations.answered(new ShardReport(shard, locations.round(), home), now);
  }

  @Test
  void aShardThatIsAboutToMoveStaysClosedUntilItRespondsAfterItsHandoff() {
    answer(0, A);
    answer(1, A);
    locations.moving(0, now);
    assertThat(locations.home(1)).contains(A);
    pass(ShardLocations.HANDOFF_MS - 1);
    assertThat(answer(0, A)).isFalse();
    pass(1);
    assertThat(locations.home(0)).isEmpty();
    assertThat(answer(0, B)).isTrue();
    assertThat(locations.home(0)).contains(B);
  }

  @Test
  void commandsWaitForAShardsAnswerAndNotForEver() {
    assertThat(answer(0, A)).isTrue();
    assertThat(way(0)).isEqualTo(ShardLocations.Way.SEND);
    assertThat(locations.home(0)).contains(A);
    locations.begin(now);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.HOLD);
    pass(ShardLocations.PATIENCE_MS - 1);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.HOLD);
    pass(1);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.REFUSE);
  }

  @Test
  void whileAShardHasNotHadAPlaceYetEachCommandWaitsLongerForIt() {
    pass(ShardLocations.FIRST_PLACE_MS);
    long since = now;
    pass(ShardLocations.FIRST_PLACE_MS - 1);
    assertThat(locations.way(0, since, now)).isEqualTo(ShardLocations.Way.HOLD);
    pass(1);
    assertThat(locations.way(0, since, now)).isEqualTo(ShardLocations.Way.REFUSE);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.HOLD);
    assertThat(answer(0, A)).isTrue();
    assertThat(locations.way(0, since, now)).isEqualTo(ShardLocations.Way.SEND);
  }

  @Test
  void aLostNodeShutsWhatDoesNotAnswerAnewAndNothingElse() {
    assertThat(answer(0, A)).isTrue();
    assertThat(answer(1, B)).isTrue();
    long before = locations.round();
    locations.unreachable(B, now);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.HOLD);
    // A report requested before the loss is no longer valid.
    assertThat(locations.answered(new ShardReport(0, before, A), now)).isFalse();
    assertThat(answer(0, A)).isTrue();
    assertThat(answer(1, B)).as("an answer from the lost node itself").isFalse();
    pass(ShardLocations.PATIENCE_MS);
    assertThat(way(0)).isEqualTo(ShardLocations.Way.SEND);
    assertThat(way(1)).isEqualTo(ShardLocations.Way.REFUSE);
    locations.removed(B, now);
    assertThat(answer(1, A)).isTrue();
    assertThat(way(1)).isEqualTo(ShardLocations.Way.SEND);
  }

  @Test
  void whoComesBackIsAskedAnewAndBeingToldTwiceIsNoNews() {
    locations.unreachable(B, now);
    long lost = locations.round();
    locations.unreachable(B, now);
    assertThat(locations.round()).isEqualTo(lost);
    locations.reachable(B, now);
    assertThat(locations.round()).isGreaterThan(lost);
    assertThat(answer(1, B)).isTrue();
  }

  @Test
  void aShardIsAskedAgainOftenUntilItAnswersAndRarelyAfterwards() {
    assertThat(locations.ask(2, now)).isTrue();
    assertThat(locations.ask(2, now)).isFalse();
    pass(ShardLocations.ASK_AGAIN_MS);
    assertThat(locations.ask(2, now)).isTrue();
    locations.unreachable(B, now);
    assertThat(locations.ask(2, now)).as("at once in a new round").isTrue();
    assertThat(answer(2, A)).isTrue();
    pass(ShardLocations.ASK_AGAIN_MS);
    assertThat(locations.ask(2, now)).isFalse();
    pass(ShardLocations.REFRESH_MS - ShardLocations.ASK_AGAIN_MS);
    assertThat(locations.ask(2, now)).isTrue();
    assertThat(way(2)).as("open meanwhile").isEqualTo(ShardLocations.Way.SEND);
  }

  @Test
  void inCalmTimesAShardIsAskedRarelyUntilMembersChangeOrOneHasMoved() {
    assertThat(answer(0, A)).isTrue();
    pass(ShardLocations.UNREST_MS);
    assertThat(locations.ask(0, now)).isTrue();
    pass(ShardLocations.CALM_REFRESH_MS - 1);
    assertThat(locations.ask(0, now)).as("calm").isFalse();
    locations.unrest(now);
    assertThat(locations.ask(0, now)).as("a member came or leaves").isTrue();
    pass(ShardLocations.UNREST_MS);
    assertThat(locations.ask(0, now)).isTrue();
    assertThat(answer(0, A)).isTrue();
    pass(ShardLocations.REFRESH_MS);
    assertThat(locations.ask(0, now)).as("found where it was").isFalse();
    assertThat(answer(0, B)).isTrue();
    assertThat(locations.ask(0, now)).as("found elsewhere").isTrue();
  }

  @Test
  void aShardOnAnUnreachableNodeIsRarelyQueriedUntilThatNodeReturns() {
    Address home = new Address("akka", "tallystick", "far", 1);
    ShardLocations one = new ShardLocations(1, 0);
    one.answered(new ShardReport(0, one.round(), home), 0);
    one.unreachable(home, 0);

    assertThat(LongStream.range(0, 60).filter(second -> one.ask(0, second * 1_000_000_000)))
        .containsExactly(0L, 20L, 40L);
    one.reachable(home, 59_000_000_000L);
    assertThat(one.ask(0, 59_000_000_000L)).isTrue();
  }

  @Test
  void theShardsOfARemovedNodeAreQueriedOftenEvenIfItWasReportedUnreachableAfterwards() {
    Address home = new Address("akka", "tallystick", "far", 1);
    ShardLocations one = new ShardLocations(1, 0);
    one.answered(new ShardReport(0, one.round(), home), 0);
    one.removed(home, 0);
    one.unreachable(home, 0);
    one.retainMembers(Set.of(), 0);

    assertThat(LongStream.range(0, 3).filter(second -> one.ask(0, second * 1_000_000_000)))
        .hasSize(3);
  }
}

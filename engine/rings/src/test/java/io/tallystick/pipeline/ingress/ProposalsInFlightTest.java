package io.tallystick.pipeline.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposalsInFlightTest {
  private final AtomicLong nanoTime = new AtomicLong(Long.MAX_VALUE - 7);
  private final ProposalsInFlight flight = new ProposalsInFlight(2, nanoTime::get);

  @Test
  void onlyTheOldestProposalOfTheSameTermAndStampArrives() {
    PendingBatch first = depart(3, 100);
    PendingBatch second = depart(3, 200);
    assertThat(flight.arrive(2, 100)).as("another leader's entry with the same stamp").isNull();
    assertThat(flight.arrive(3, 200)).as("never out of order").isNull();
    assertThat(flight.arrive(3, 100)).isSameAs(first);
    assertThat(flight.arrive(3, 200)).isSameAs(second);
    assertThat(flight.isEmpty()).isTrue();
  }

  /** Otherwise it would block all later ones, and none of them would ever be answered. */
  @Test
  void aProposalOfAnEarlierTermIsGivenUpOnceALaterOneArrives() {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    PendingBatch late = depart(3, 100);
    late.add(new PendingBatch.Caller(1, false, 0, reply));
    PendingBatch next = depart(5, 200);
    assertThat(flight.arrive(5, 200)).isSameAs(next);
    assertThat(reply).isCompletedExceptionally();
    assertThat(flight.isEmpty()).isTrue();
  }

  @Test
  void theBatcherWaitsUntilThereIsRoom() throws Exception {
    depart(1, 1);
    depart(1, 2);
    CountDownLatch passed = new CountDownLatch(1);
    Thread batcher =
        new Thread(
            () -> {
              try {
                flight.awaitRoom();
                passed.countDown();
              } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
              }
            });
    batcher.start();
    Awaitility.await().until(() -> batcher.getState() == Thread.State.WAITING);
    assertThat(passed.getCount()).isEqualTo(1);
    flight.arrive(1, 1);
    passed.await();
    batcher.join();
  }

  @Test
  void aSmallProposalWaitsWhileTwoAreInFlightUnlessEnoughHasCome() throws Exception {
    assertThat(flight.awaitTurn(() -> 1, () -> 1)).as("none is in flight").isFalse();
    depart(1, 1);
    assertThat(flight.awaitTurn(() -> 1, () -> 1)).as("one is in flight").isFalse();
    depart(1, 2);
    assertThat(flight.awaitTurn(() -> ProposalsInFlight.SMALL_BYTES, () -> 1))
        .as("a large one")
        .isFalse();
    AtomicLong waitingBytes = new AtomicLong(1);
    CompletableFuture<Boolean> waited = awaitTurn(waitingBytes);
    Awaitility.await().during(20, TimeUnit.MILLISECONDS).until(() -> !waited.isDone());
    flight.arrive(1, 1);
    assertThat(waited.get(10, TimeUnit.SECONDS)).isTrue();
    depart(1, 3);
    CompletableFuture<Boolean> grown = awaitTurn(waitingBytes);
    waitingBytes.set(ProposalsInFlight.SMALL_BYTES);
    assertThat(grown).succeedsWithin(10, TimeUnit.SECONDS);
  }

  @Test
  void aSmallProposalKeepsItsDistanceFromOneUnderLoad() throws Exception {
    land(RecentCallers.UNDER_LOAD - 1);
    assertThat(flight.isTurn(1, 1)).as("after few callers").isTrue();
    land(RecentCallers.UNDER_LOAD);
    assertThat(flight.isTurn(1, 1)).as("after many callers").isFalse();
    assertThat(flight.isTurn(ProposalsInFlight.SMALL_BYTES, 1)).as("a large one").isTrue();
    nanoTime.addAndGet(CommitTime.SPACING_NANOS_MIN - 1);
    CompletableFuture<Boolean> waited = awaitTurn(new AtomicLong(1));
    Awaitility.await().during(20, TimeUnit.MILLISECONDS).until(() -> !waited.isDone());
    nanoTime.addAndGet(1);
    assertThat(waited.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(flight.awaitTurn(() -> 1, () -> 1)).isFalse();
  }

  @Test
  void aSmallProposalUnderLoadWaitsNoLongerOnceAsManyCallersCameAsBefore() {
    land(10);
    land(7);
    assertThat(flight.isTurn(1, 9)).isFalse();
    assertThat(flight.isTurn(1, 10)).isTrue();
  }

  @ParameterizedTest(name = "commits of {0} µs: {1} µs")
  @CsvSource({"100, 1000", "500, 1000", "1200, 2400", "2000, 4000", "90000, 4000"})
  void theSpacingFollowsTheTimeOfACommit(long commitMicros, long spacingMicros) {
    for (int proposal = 0; proposal < 200; proposal++) {
      board(10);
      nanoTime.addAndGet(1_000 * commitMicros);
      flight.arrive(1, 1);
    }
    land(10);
    nanoTime.addAndGet(1_000 * spacingMicros * 85 / 100);
    assertThat(flight.isTurn(1, 1)).isFalse();
    nanoTime.addAndGet(1_000 * spacingMicros * 15 / 100);
    assertThat(flight.isTurn(1, 1)).isTrue();
  }

  @Test
  void underLoadASecondSmallProposalKeepsItsDistanceHoweverManyCallersWait() {
    board(10);
    assertThat(flight.isTurn(1, 50)).isFalse();
    nanoTime.addAndGet(2 * CommitTime.SPACING_NANOS_MIN - 1);
    assertThat(flight.isTurn(1, 50)).isFalse();
    nanoTime.addAndGet(1);
    assertThat(flight.isTurn(1, 1)).isTrue();
  }

  @Test
  void aLoneCallerNeverWaitsHoweverSlowCommitsAre() {
    for (int proposal = 0; proposal < 50; proposal++) {
      assertThat(flight.isTurn(1, 1)).isTrue();
      board(1);
      assertThat(flight.isTurn(1, 1)).isTrue();
      nanoTime.addAndGet(1_500_000);
      flight.arrive(1, 1);
    }
  }

  /** Completes one proposal immediately. */
  private void land(int callers) {
    board(callers);
    flight.arrive(1, 1);
  }

  private void board(int callers) {
    PendingBatch batch = new PendingBatch();
    for (int i = 0; i < callers; i++) {
      batch.add(new PendingBatch.Caller(1, false, 0, new CompletableFuture<>()));
    }
    batch.stamp(1, 1);
    flight.depart(batch);
  }

  private CompletableFuture<Boolean> awaitTurn(AtomicLong waitingBytes) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return flight.awaitTurn(waitingBytes::get, () -> 1);
          } catch (InterruptedException stop) {
            throw new IllegalStateException(stop);
          }
        });
  }

  @Test
  void whatIsLostIsOfUnknownOutcomeAndSaysThatARetryIsSafe() {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    PendingBatch batch = new PendingBatch();
    batch.add(new PendingBatch.Caller(1, false, 0, reply));
    batch.stamp(1, 1);
    flight.depart(batch);
    flight.failAll("leadership was lost", false);
    assertThatThrownBy(reply::join)
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TallystickException.class,
            lost -> assertThat(lost.kind()).isEqualTo(ErrorKind.OUTCOME_UNKNOWN))
        .hasMessageContaining("retrying the same ids is safe");
    assertThat(flight.isEmpty()).isTrue();
  }

  private PendingBatch depart(long term, long stamp) {
    PendingBatch batch = new PendingBatch();
    batch.stamp(term, stamp);
    flight.depart(batch);
    return batch;
  }
}

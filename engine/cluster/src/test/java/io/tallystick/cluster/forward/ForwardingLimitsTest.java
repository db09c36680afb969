package io.tallystick.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.ErrorKind;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Forwarding with a lost leader, after deadlines, and above its limits. */
class ForwardingLimitsTest extends ForwardingCase {
  @Test
  void whatWaitsForALostLeaderIsOpenAndNotSentToTheNext() {
    ActorSystem<Void> mortal = systems.start();
    ForwardedIntake.start(mortal, settings, HISTORY, ring1, view(1), new Outboxes(mortal), clocks);
    addresses.put(1, TestSystems.address(mortal));
    ring1.hold();
    CompletionStage<Outcome> first = node2.submit(Samples.transfers(5), inMs(60_000));
    CompletionStage<Outcome> second = gateway.submit(Samples.transfers(5), inMs(60_000));
    await().until(() -> ring1.submitted.size() == 2);
    TestSystems.stop(mortal);
    leaderNode = 2;
    term = 2;
    assertRefused(first, ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown");
    assertRefused(second, ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown");
    assertThat(ring2.submitted).isEmpty();
    assertThat(join(gateway.submit(Samples.transfers(1), inMs(10_000))).height()).isEqualTo(7);
    assertThat(join(node2.submit(Samples.transfers(1), inMs(10_000))).height()).isEqualTo(7);
    assertThat(ring2.submitted).hasSize(2);
    assertThat(gateway.bodiesInFlight()).isZero();
  }

  @Test
  void aDeadLeaderThatNobodyFollowsLeavesTheOutcomeOpenAtTheDeadline() {
    ring1.hold();
    long deadline = inMs(600);
    CompletionStage<Outcome> waiting = gateway.submit(Samples.transfers(1), deadline);
    assertRefused(waiting, ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown");
    assertThat(System.nanoTime()).isGreaterThan(deadline);
    assertThat(gateway.bodiesInFlight()).isZero();
  }

  @Test
  void aDeadlineThatHasPassedKeepsABodyHere() {
    assertRefused(
        gateway.submit(Samples.transfers(1), System.nanoTime()),
        ErrorKind.UNAVAILABLE,
        "deadline_passed");
    assertThat(ring1.submitted).isEmpty();
  }

  @Test
  void bodiesPastTheBoundAreRefusedAtOnce() {
    ring1.hold();
    List<CompletionStage<Outcome>> waiting = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      waiting.add(gateway.submit(Samples.transfers(1), inMs(60_000)));
    }
    CompletableFuture<Outcome> refused =
        gateway.submit(Samples.transfers(1), inMs(60_000)).toCompletableFuture();
    assertThat(refused).isDone();
    assertRefused(refused, ErrorKind.TOO_MANY, "forward_queue_full");
    assertThat(gateway.bodiesInFlight()).isEqualTo(8);
    gateway.close();
    waiting.forEach(body -> assertRefused(body, ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown"));
    assertThat(gateway.bodiesInFlight()).isZero();
  }

  @Test
  void bytesPastTheBoundAreRefusedAtOnce() {
    ring1.hold();
    int taken = 0;
    CompletableFuture<Outcome> last;
    do {
      last = gateway.submit(Samples.transfers(Body.ROWS_MAX), inMs(60_000)).toCompletableFuture();
      taken++;
    } while (!last.isDone());
    assertThat(taken).isEqualTo(5);
    assertRefused(last, ErrorKind.TOO_MANY, "forward_queue_full");
    assertThat(gateway.bytesInFlight()).isBetween((4L << 20) - (1L << 16), 4L << 20);
  }
}

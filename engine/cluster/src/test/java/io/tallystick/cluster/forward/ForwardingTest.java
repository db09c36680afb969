package io.tallystick.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Bodies forwarded by a replica or a gateway reach the leader, and its results come back. */
class ForwardingTest extends ForwardingCase {
  @Test
  void theLeaderTakesBodiesIntoItsOwnRing() {
    Body body = Samples.transfers(1);
    join(node1.submit(body, inMs(5_000)));
    assertThat(ring1.submitted).hasSize(1);
    assertThat(ring1.submitted.get(0)).isSameAs(body);
    assertThat(node1.bodiesSent()).isZero();
  }

  @Test
  void singlesBulksAndNamedAccountsReachTheLeaderAsTheyWere() {
    List<Body> bodies =
        List.of(
            Samples.transfers(1),
            Samples.transfers(Body.ROWS_MAX),
            Samples.accounts("customer:1", null, "nostro:YZ"),
            new Body(BodyKind.LEDGERS, 1, Samples.records(1), List.of(), false));
    for (ForwardingIntake from : List.of(node2, gateway)) {
      for (Body body : bodies) {
        Outcome outcome = join(from.submit(body, inMs(10_000)));
        assertThat(outcome).usingRecursiveComparison().isEqualTo(Samples.created(body.rows()));
      }
    }
    assertThat(ring2.submitted).isEmpty();
    assertThat(ring1.submitted).hasSize(8);
    for (int i = 0; i < 8; i++) {
      Body sent = bodies.get(i % bodies.size());
      Body came = ring1.submitted.get(i);
      assertThat(came.kind()).isEqualTo(sent.kind());
      assertThat(came.rows()).isEqualTo(sent.rows());
      assertThat(came.names()).isEqualTo(sent.names());
      assertThat(came.balances()).isEqualTo(sent.balances());
      assertThat(Arrays.equals(came.records(), sent.records())).isTrue();
    }
    assertThat(node2.bodiesInFlight()).isZero();
    assertThat(node2.bytesInFlight()).isZero();
    assertThat(node2.bodiesSent()).isEqualTo(4);
  }

  private static Body newParticipant() {
    byte[] row = new byte[Body.RECORD_BYTES];
    ParticipantRequest.write(row, 0, "bank-a", 0, ParticipantRequest.ZERO_CAP, 0, 1);
    return new Body(BodyKind.PARTICIPANTS, 1, row, List.of(), false);
  }

  @Test
  void aLeaderOfAnEarlierReleaseMakesNewParticipantsWaitForTheUpgrade() {
    Body body = newParticipant();
    ring1.answer = any -> CompletableFuture.failedFuture(ForwardErrors.unreadable("flags 64"));
    assertRefused(gateway.submit(body, inMs(10_000)), ErrorKind.UNAVAILABLE, "upgrade_unfinished");

    ring1.answer = any -> CompletableFuture.completedFuture(Samples.created(1));
    assertThat(join(gateway.submit(body, inMs(10_000))).results()).containsExactly(0);
  }

  @Test
  void aFollowerKeepsBackOnlyWhatItsLeaderIsKnownNotToRead() {
    Body body = newParticipant();
    formats2.reported(3, GroupFormat.OLDEST);
    assertThat(join(node2.submit(body, inMs(10_000))).results()).containsExactly(0);

    formats2.reported(1, GroupFormat.OLDEST);
    assertRefused(node2.submit(body, inMs(10_000)), ErrorKind.UNAVAILABLE, "upgrade_unfinished");
    assertThat(node2.bodiesSent()).isEqualTo(1);

    formats2.reported(1, GroupFormat.CAPPED);
    assertThat(join(node2.submit(body, inMs(10_000))).results()).containsExactly(0);
  }

  @Test
  void theLargestAnswerComesWhole() {
    int rows = Body.ROWS_MAX;
    long[] numbers = new long[rows];
    int[] results = new int[rows];
    long[] balances = new long[rows * 8];
    for (int row = 0; row < rows; row++) {
      results[row] = 68;
      numbers[row] = Samples.T0 - 3L * row;
    }
    Arrays.setAll(balances, i -> i * 7L);
    Outcome large = new Outcome(3, results, numbers, results.clone(), numbers.clone(), balances);
    ring1.answer = body -> CompletableFuture.completedFuture(large);
    Body wanting = new Body(BodyKind.TRANSFERS, rows, Samples.records(rows), List.of(), true);
    assertThat(join(node2.submit(wanting, inMs(10_000))))
        .usingRecursiveComparison()
        .isEqualTo(large);
  }

  @Test
  void theDeadlineTravelsAsWhatIsLeftOfIt() {
    long sentNanos = System.nanoTime();
    long deadline = inMs(17_000);
    join(node2.submit(Samples.transfers(1), deadline));
    long tookNanos = System.nanoTime() - sentNanos;
    long roundingNanos = TimeUnit.MILLISECONDS.toNanos(2);
    // All nodes share one clock here, so the times are comparable, apart from latency and rounding
    // to milliseconds.
    assertThat(ring1.deadlines.get(0) - deadline)
        .isBetween(-roundingNanos, tookNanos + roundingNanos);
  }

  @Test
  void theLeadersRefusalsComeBackAsTheyAre() {
    for (ErrorKind kind : List.of(ErrorKind.TOO_MANY, ErrorKind.UNAVAILABLE)) {
      ring1.answer =
          body ->
              CompletableFuture.failedFuture(
                  TallystickException.retry(kind, "queue_full", "slow down", 1_234));
      TallystickException reason = failure(node2.submit(Samples.transfers(1), inMs(5_000)));
      assertThat(reason.kind()).isEqualTo(kind);
      assertThat(reason.code()).isEqualTo("queue_full");
      assertThat(reason.getMessage()).isEqualTo("slow down");
      assertThat(reason.retryAfterMs()).isEqualTo(1_234);
    }
    assertThat(node2.bodiesInFlight()).isZero();
  }

  @Test
  void aFailureOfTheLeadersNodeLeavesTheOutcomeOpen() {
    ring1.answer = body -> CompletableFuture.failedFuture(new IllegalStateException("x"));
    assertRefused(
        node2.submit(Samples.transfers(1), inMs(5_000)),
        ErrorKind.OUTCOME_UNKNOWN,
        "outcome_unknown");
    ring1.answer =
        body -> {
          throw new IllegalStateException("y");
        };
    assertRefused(
        node2.submit(Samples.transfers(1), inMs(5_000)),
        ErrorKind.OUTCOME_UNKNOWN,
        "outcome_unknown");
    ring1.answer = new FakeRing().answer;
    assertThat(join(node2.submit(Samples.transfers(1), inMs(5_000))).height()).isEqualTo(7);
  }

  @Test
  void withoutALeaderNothingEnters() {
    leaderNode = 0;
    TallystickException reason = failure(node2.submit(Samples.transfers(1), inMs(5_000)));
    assertThat(reason.kind()).isEqualTo(ErrorKind.UNAVAILABLE);
    assertThat(reason.code()).isEqualTo("no_leader");
    assertThat(reason.retryAfterMs()).isEqualTo(1_000);
    assertThat(gateway.notReadyBecause()).contains("the leader is unknown");
    leaderNode = 4;
    assertRefused(
        gateway.submit(Samples.transfers(1), inMs(5_000)), ErrorKind.UNAVAILABLE, "no_leader");
    assertThat(ring1.submitted).isEmpty();
  }

  @Test
  void aBodyMakesOneHopAtMost() {
    LeaderView wrong = () -> new Leader(2, term, false, HISTORY);
    open.add(gateway = renamed(wrong));
    assertRefused(
        gateway.submit(Samples.transfers(1), inMs(5_000)), ErrorKind.UNAVAILABLE, "not_leader");
    assertThat(ring1.submitted).isEmpty();
    assertThat(ring2.submitted).isEmpty();
  }

  @Test
  void aNodeOfAnotherHistoryTakesNothing() {
    LeaderView foreign = () -> new Leader(1, term, false, HISTORY + 1);
    open.add(gateway = renamed(foreign));
    assertRefused(
        gateway.submit(Samples.transfers(1), inMs(5_000)),
        ErrorKind.UNAVAILABLE,
        "forward_history_differs");
    assertThat(ring1.submitted).isEmpty();
  }

  /** A gateway with a different view of the leader, which replaces the first one. */
  private ForwardingIntake renamed(LeaderView leaders) {
    ActorSystem<Void> system = systems.start();
    return ForwardingIntake.onGateway(system, settings, leaders, addresses::get);
  }

  @Test
  void aGatewayThatIsTakenForTheLeaderTakesNothing() {
    LeaderView self = () -> new Leader(3, term, true, HISTORY);
    open.add(gateway = renamed(self));
    assertRefused(
        gateway.submit(Samples.transfers(1), inMs(5_000)), ErrorKind.UNAVAILABLE, "not_leader");
  }

  @Test
  void aClosedNodeSendsNothing() {
    gateway.close();
    assertRefused(
        gateway.submit(Samples.transfers(1), inMs(5_000)), ErrorKind.UNAVAILABLE, "node_stopping");
    assertThat(gateway.notReadyBecause()).isPresent();
  }

  @Test
  void aMessageThatComesAgainIsSubmittedOnce() {
    ActorRef<ForwarderCommand> intake =
        ActorRefResolver.get(system3)
            .resolveActorRef(addresses.get(1) + "/system/intake-" + settings.group());
    String back = addresses.get(3).toString();
    Body body = Samples.transfers(2);
    for (long sequence : new long[] {1, 1, 2, 1, 2}) {
      intake.tell(new ForwardMessage.Forward(99, sequence, back, HISTORY, 5_000, body));
    }
    Body last = Samples.transfers(3);
    intake.tell(new ForwardMessage.Forward(99, 3, back, HISTORY, 5_000, last));
    await().until(() -> ring1.submitted.stream().anyMatch(came -> came.rows() == 3));
    assertThat(ring1.submitted).hasSize(3);
  }

  @Test
  void manyBodiesAtOnceAreEachAnsweredWithTheirOwnOutcome() {
    ring1.answer =
        body ->
            CompletableFuture.supplyAsync(
                () ->
                    new Outcome(
                        body.rows(),
                        new int[body.rows()],
                        new long[body.rows()],
                        null,
                        null,
                        null));
    for (int round = 0; round < 50; round++) {
      List<CompletionStage<Outcome>> waiting = new ArrayList<>();
      for (int rows = 1; rows <= 8; rows++) {
        waiting.add(node2.submit(Samples.transfers(rows), inMs(10_000)));
      }
      for (int rows = 1; rows <= 8; rows++) {
        assertThat(join(waiting.get(rows - 1)).height()).isEqualTo(rows);
      }
    }
  }
}

package io.tallystick.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;
import io.tallystick.settlement.StageTimes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replica 2 submits a transfer whose caller waits on a third node; replica 1 leads. */
class DirectAnswersTest extends ForwardingCase {
  private static final StageTimes TIMES = new StageTimes(0, 2, 3, 4, 5, ClockReading.local(6));

  private final ReturnPath path = new ReturnPath(11, 12);
  private final List<String> direct = new CopyOnWriteArrayList<>();
  private volatile boolean reachable = true;

  @BeforeEach
  void route() {
    ring1.answer = body -> CompletableFuture.completedFuture(Samples.created(1).withTimes(TIMES));
    links1
        .directAnswers()
        .routeBy(
            (to, outcome) ->
                reachable && direct.add(to.run() + " " + to.sequence() + " " + outcome.height()));
  }

  private CompletionStage<Outcome> submit() {
    return node2.submit(Samples.transfers(1), inMs(10_000), path);
  }

  @Test
  void theLeaderRespondsToTheCallersNodeAndTheSenderLearnsTheOutcomeToo() {
    Outcome outcome = join(submit());
    assertThat(direct).containsExactly("11 12 7");
    assertThat(path.isTaken()).isTrue();
    assertThat(outcome.times().toLeaderNanos()).isPositive();
    assertThat(outcome.times().forwardedIn(0)).isEqualTo(TIMES);
    assertThat(node2.bodiesInFlight()).isZero();
  }

  @Test
  void aResponseForANodeThatTheLeaderCannotReachRetracesTheRequest() {
    reachable = false;
    assertThat(join(submit()).height()).isEqualTo(7);
    assertThat(path.isTaken()).isFalse();
  }

  @Test
  void aFailureRetracesTheRequest() {
    ring1.answer = body -> CompletableFuture.failedFuture(ForwardErrors.full());
    assertRefused(submit(), ErrorKind.TOO_MANY, "forward_queue_full");
    assertThat(direct).isEmpty();
    assertThat(path.isTaken()).isFalse();
  }

  @Test
  void beforeTheLeaderHasReportedNeitherPathsNorTimesTravel() {
    current = false;
    assertThat(join(submit()).times()).isNull();
    assertThat(direct).isEmpty();
  }

  @Test
  void aGatewayGetsNoTimes() {
    assertThat(join(gateway.submit(Samples.transfers(1), inMs(10_000))).times()).isNull();
  }

  @Test
  void aLostNoticeEndsAtTheDeadlineAndLeaksNoCount() {
    ring1.hold();
    assertRefused(
        node2.submit(Samples.transfers(1), inMs(300), path),
        ErrorKind.OUTCOME_UNKNOWN,
        "outcome_unknown");
    assertThat(path.isTaken()).isFalse();
    assertThat(node2.bodiesInFlight()).isZero();
  }
}

package io.tallystick.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.StageTimes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies and responses travel in bundles, except those of a gateway of 0.8. */
class BundledForwardingTest extends ForwardingCase {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static Body body(int rows) {
    return new Body(BodyKind.TRANSFERS, rows, new byte[rows * Body.RECORD_BYTES], List.of(), false);
  }

  /** Starts an actor that receives one message. */
  private static CompletableFuture<ForwardMessage> listen(ActorSystem<?> system, String name) {
    CompletableFuture<ForwardMessage> received = new CompletableFuture<>();
    system.systemActorOf(
        Behaviors.<ForwardMessage>receiveMessage(
            message -> {
              received.complete(message);
              return Behaviors.stopped();
            }),
        name,
        Props.empty());
    return received;
  }

  @Test
  void eachBodyOfABurstEntersInOrderAndGetsItsOwnResponse() {
    List<Integer> rows = List.of(1, 2, 3, 8_190, 4, 200, 5, 6);
    var outcomes = rows.stream().map(count -> node2.submit(body(count), inMs(20_000))).toList();

    assertThat(outcomes).map(outcome -> join(outcome).results().length).isEqualTo(rows);
    assertThat(ring1.submitted).map(Body::rows).isEqualTo(rows);
  }

  @Test
  void aResponseHasItsTimesOnlyIfTheLeaderKnowsTheSendersClock() {
    StageTimes times = new StageTimes(0, 2, 3, 4, 5, ClockReading.local(6));
    ring1.answer = body -> CompletableFuture.completedFuture(Samples.created(1).withTimes(times));

    StageTimes forwarded = join(node2.submit(body(1), inMs(20_000))).times();
    clocks = reading -> OptionalLong.empty();

    assertThat(forwarded.toLeaderNanos()).isPositive();
    assertThat(forwarded.forwardedIn(0)).isEqualTo(times);
    assertThat(join(node2.submit(body(1), inMs(20_000))).times()).isNull();
  }

  @Test
  void aReturnPathOf08IsIgnored() {
    ClockReading submitted = new ClockReading(3, 4);
    ByteBuffer bytes = ByteBuffer.allocate(1_024);
    WireWriter out = WireWriter.begin(bytes, 2, 1).i64(1).i64(2).text("a").i64(HISTORY).i32(500);
    BodyCodec.write(out, body(1));
    out.i64(submitted.clock()).i64(submitted.nanos()).i64(11).i64(12).finish();

    assertThat(new ForwardCodec().read(bytes.flip()))
        .usingRecursiveComparison()
        .isEqualTo(new ForwardMessage.Forward(1, 2, "a", HISTORY, 500, body(1), submitted));
  }

  @Test
  void aBodyIsBundled() {
    leaderNode = 3;
    CompletableFuture<ForwardMessage> received = listen(system3, settings.intakeName());

    node2.submit(body(1), inMs(20_000));

    assertThat(received).succeedsWithin(PATIENCE).isInstanceOf(ForwardMessage.Bundle.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResponseIsBundledOnlyIfItsBodyWas(boolean bundled) {
    ActorSystem<Void> sender = systems.start();
    CompletableFuture<ForwardMessage> received = listen(sender, settings.answersName());
    ActorRef<ForwardMessage> intake =
        ActorRefResolver.get(sender)
            .resolveActorRef(addresses.get(1) + "/system/" + settings.intakeName());
    ForwardMessage forward =
        new ForwardMessage.Forward(
            1, 1, TestSystems.address(sender).toString(), HISTORY, 20_000, body(1));

    intake.tell(bundled ? new ForwardMessage.Bundle(List.of(forward)) : forward);

    assertThat(received)
        .succeedsWithin(PATIENCE)
        .isInstanceOf(bundled ? ForwardMessage.Bundle.class : ForwardMessage.Answer.class);
  }
}

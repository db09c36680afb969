package io.tallystick.cluster.forward;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.tallystick.cluster.forward.ForwarderCommand.Send;
import io.tallystick.cluster.forward.ForwarderCommand.Signal;
import io.tallystick.cluster.outbox.Outbox;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.outbox.Wait;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.settlement.ClockReading;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends numbered bodies and waits for their responses. */
final class Forwarder extends AbstractBehavior<ForwarderCommand> {
  /** Precision of deadlines. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(20);

  private final ForwardSettings settings;
  private final LeaderView leaders;
  private final Outboxes outboxes;
  private final TimerScheduler<ForwarderCommand> timers;
  private final ActorRefResolver resolver;
  private final String ownAddress;
  // Each run of the actor numbers its bodies from 1, so it requires its own random id.
  private final long sender = new SecureRandom().nextLong();
  private final Outstanding outstanding;
  private akka.actor.Address target;
  private Outbox<ForwardMessage> toIntake;
  private long sequence;

  private Forwarder(
      ActorContext<ForwarderCommand> context,
      TimerScheduler<ForwarderCommand> timers,
      ForwardSettings settings,
      LeaderView leaders,
      Outboxes outboxes) {
    super(context);
    this.outboxes = outboxes;
    this.settings = settings;
    this.leaders = leaders;
    this.timers = timers;
    this.resolver = ActorRefResolver.get(context.getSystem());
    this.ownAddress = OwnAddress.of(context.getSystem()).toString();
    this.outstanding = new Outstanding(settings.leaderLostGraceMs());
  }

  static Behavior<ForwarderCommand> create(
      ForwardSettings settings, LeaderView leaders, Outboxes outboxes) {
    Behavior<ForwarderCommand> forwarder =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> new Forwarder(context, timers, settings, leaders, outboxes)));
    return Behaviors.supervise(forwarder).onFailure(SupervisorStrategy.restart());
  }

  @Override
  public Receive<ForwarderCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(Send.class, this::send)
        .onMessage(ForwardMessage.class, this::received)
        .onMessageEquals(Signal.LOOK, this::look)
        .onMessageEquals(Signal.STOP, Behaviors::stopped)
        .onSignal(PostStop.class, signal -> lost("the node stopped"))
        .onSignal(PreRestart.class, signal -> lost("forwarding failed"))
        .build();
  }

  private Behavior<ForwarderCommand> send(Send send) {
    long leftMs = TimeUnit.NANOSECONDS.toMillis(send.deadlineNanos() - System.nanoTime());
    if (leftMs <= 0) {
      send.reply().completeExceptionally(ForwardErrors.deadlinePassed());
      return this;
    }
    sequence++;
    if (!timers.isTimerActive(Signal.LOOK)) {
      timers.startTimerWithFixedDelay(Signal.LOOK, LOOK_EVERY);
    }
    // Recorded first: if anything fails after this, the body may have been sent.
    outstanding.add(sequence, send.body(), send.deadlineNanos(), send.leader(), send.reply());
    intakeAt(send.address())
        .add(
            new ForwardMessage.Forward(
                sender,
                sequence,
                ownAddress,
                send.leader().history(),
                (int) Math.min(leftMs, Integer.MAX_VALUE),
                send.body(),
                ClockReading.local(send.submittedNanos())),
            send.body().rows() == 1 ? Wait.ROUND : Wait.NONE);
    return this;
  }

  private Outbox<ForwardMessage> intakeAt(akka.actor.Address address) {
    if (!address.equals(target)) {
      ActorRef<ForwardMessage> intake =
          resolver.resolveActorRef(address + "/system/" + settings.intakeName());
      toIntake =
          outboxes.toLeader(
              ForwardCodec::bytesMax, bodies -> intake.tell(new ForwardMessage.Bundle(bodies)));
      target = address;
    }
    return toIntake;
  }

  private Behavior<ForwarderCommand> received(ForwardMessage message) {
    if (message instanceof ForwardMessage.Bundle bundle) {
      bundle.messages().forEach(this::take);
    } else {
      take(message);
    }
    return this;
  }

  private void take(ForwardMessage response) {
    if (response.sender() != sender) {
      return;
    }
    if (response instanceof ForwardMessage.Answer answer) {
      outstanding.answered(answer.sequence(), answer.outcome());
    } else if (response instanceof ForwardMessage.Refusal refusal) {
      outstanding.refused(refusal.sequence(), refusal.reason());
    }
  }

  private Behavior<ForwarderCommand> look() {
    fail(outstanding.giveUp(System.nanoTime(), leaders));
    if (outstanding.isEmpty()) {
      timers.cancel(Signal.LOOK);
    }
    return this;
  }

  private Behavior<ForwarderCommand> lost(String why) {
    fail(outstanding.giveUpAll(why));
    return this;
  }

  private static void fail(List<Outstanding.GivenUp> lost) {
    lost.forEach(body -> body.reply().completeExceptionally(body.reason()));
  }
}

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
import io.tallystick.cluster.wire.Bundler;
import io.tallystick.cluster.wire.OwnAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends numbered bodies and waits for their responses. */
final class Forwarder extends AbstractBehavior<ForwarderCommand> {
  /** Precision of deadlines. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(20);

  private final ForwardSettings settings;
  private final LeaderView leaders;
  private final BooleanSupplier bundles;
  private final TimerScheduler<ForwarderCommand> timers;
  private final ActorRefResolver resolver;
  private final String ownAddress;
  // Each run of the actor numbers its bodies from 1, so it requires its own random id.
  private final long sender = new SecureRandom().nextLong();
  private final Outstanding outstanding;
  private akka.actor.Address target;
  private Bundler<ForwardMessage> toIntake;
  private long sequence;

  private Forwarder(
      ActorContext<ForwarderCommand> context,
      TimerScheduler<ForwarderCommand> timers,
      ForwardSettings settings,
      LeaderView leaders,
      BooleanSupplier bundles) {
    super(context);
    this.settings = settings;
    this.leaders = leaders;
    this.bundles = bundles;
    this.timers = timers;
    this.resolver = ActorRefResolver.get(context.getSystem());
    this.ownAddress = OwnAddress.of(context.getSystem()).toString();
    this.outstanding = new Outstanding(settings.leaderLostGraceMs());
  }

  /**
   * @param bundles whether every possible leader can read bundles
   */
  static Behavior<ForwarderCommand> create(
      ForwardSettings settings, LeaderView leaders, BooleanSupplier bundles) {
    Behavior<ForwarderCommand> forwarder =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> new Forwarder(context, timers, settings, leaders, bundles)));
    return Behaviors.supervise(forwarder).onFailure(SupervisorStrategy.restart());
  }

  @Override
  public Receive<ForwarderCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(Send.class, this::send)
        .onMessage(ForwarderCommand.Flush.class, this::flush)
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
    if (outstanding.isEmpty()) {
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
                send.body()));
    return this;
  }

  private Bundler<ForwardMessage> intakeAt(akka.actor.Address address) {
    if (!address.equals(target)) {
      ActorRef<ForwardMessage> intake =
          resolver.resolveActorRef(address + "/system/" + settings.intakeName());
      ActorRef<ForwarderCommand> self = getContext().getSelf();
      toIntake =
          new Bundler<>(
              send -> self.tell(new ForwarderCommand.Flush(send)),
              ForwardCodec::bytesMax,
              bodies -> {
                if (bundles.getAsBoolean()) {
                  intake.tell(new ForwardMessage.Bundle(bodies));
                } else {
                  bodies.forEach(intake::tell);
                }
              });
      target = address;
    }
    return toIntake;
  }

  private Behavior<ForwarderCommand> flush(ForwarderCommand.Flush flush) {
    flush.send().run();
    return this;
  }

  private Behavior<ForwarderCommand> received(ForwardMessage message) {
    if (message instanceof ForwardMessage.Bundle bundle) {
      bundle.messages().forEach(this::take);
    } else {
      take(message);
    }
    return restIfIdle();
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
    return restIfIdle();
  }

  private Behavior<ForwarderCommand> restIfIdle() {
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

package io.tallystick.cluster.forward;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.ForwardMessage.Answer;
import io.tallystick.cluster.forward.ForwardMessage.Bundle;
import io.tallystick.cluster.forward.ForwardMessage.Forward;
import io.tallystick.cluster.forward.ForwardMessage.Unreadable;
import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.cluster.outbox.Outbox;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.outbox.Wait;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ordering.transport.SendersThread;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.StageTimes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives forwarded bodies on a replica and passes each once to its own ring, never to another
 * node. The ring's limits also apply here: if it is full, bodies are refused immediately.
 */
public final class ForwardedIntake implements AutoCloseable {
  /** Number of node runs whose sequence numbers are remembered. */
  static final int SENDERS_MAX = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(ForwardedIntake.class);

  private final ActorRef<ForwarderCommand> actor;

  private ForwardedIntake(ActorRef<ForwarderCommand> actor) {
    this.actor = actor;
  }

  /**
   * Starts the actor {@code intake-GROUP}.
   *
   * @param history this replica's; bodies for another one are refused
   * @param local leads to this node's ring
   * @param clocks those of the senders, as far as they are known
   */
  public static ForwardedIntake start(
      ActorSystem<?> system,
      ForwardSettings settings,
      long history,
      Intake local,
      LeaderView leaders,
      Outboxes outboxes,
      ClockReading.Converter clocks) {
    // These numbers survive a restart of the actor; otherwise a duplicate could be accepted.
    Receiver receiver = new Receiver(system, settings, history, local, leaders, outboxes, clocks);
    Behavior<ForwarderCommand> behavior =
        Behaviors.receiveMessage(
            message ->
                message == ForwarderCommand.Signal.STOP
                    ? Behaviors.stopped()
                    : receiver.receive(message));
    return new ForwardedIntake(
        system.systemActorOf(
            Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()),
            settings.intakeName(),
            SendersThread.dispatcher()));
  }

  /** Accepts no further bodies; earlier ones still get their responses. */
  @Override
  public void close() {
    actor.tell(ForwarderCommand.Signal.STOP);
  }

  /** Behaviour of the actor. Confined to it, except that responses are sent by other threads. */
  private static final class Receiver {
    private final ForwardSettings settings;
    private final long history;
    private final Intake local;
    private final LeaderView leaders;
    private final SeenSequences seen = new SeenSequences(SENDERS_MAX);
    private final Answerers answerers;
    private final ClockReading.Converter clocks;

    Receiver(
        ActorSystem<?> system,
        ForwardSettings settings,
        long history,
        Intake local,
        LeaderView leaders,
        Outboxes outboxes,
        ClockReading.Converter clocks) {
      this.clocks = clocks;
      this.settings = settings;
      this.history = history;
      this.local = local;
      this.leaders = leaders;
      this.answerers = new Answerers(system, settings, outboxes);
    }

    Behavior<ForwarderCommand> receive(ForwarderCommand message) {
      if (message instanceof Bundle bundle) {
        bundle.messages().forEach(one -> take(one, true));
      } else {
        take(message, false);
      }
      return Behaviors.same();
    }

    private void take(ForwarderCommand message, boolean bundled) {
      if (message instanceof Forward forward && isNew(forward)) {
        submit(forward, answerers.of(forward.address(), bundled));
      } else if (message instanceof Unreadable unreadable && isNew(unreadable)) {
        LOG.warn("{} sent an unsupported message: {}", unreadable.address(), unreadable.why());
        answerers
            .of(unreadable.address(), bundled)
            .refuse(unreadable, ForwardErrors.unreadable(unreadable.why()));
      }
    }

    /** Duplicates get no response; the original does. */
    private boolean isNew(ForwardMessage message) {
      boolean isNew = seen.isNew(message.sender(), message.sequence());
      if (!isNew) {
        LOG.warn("dropped a duplicate of a forwarded body");
      }
      return isNew;
    }

    private void submit(Forward forward, Answerer answerer) {
      if (forward.history() != history) {
        LOG.warn("{} sent bodies of another history of this group", forward.address());
        answerer.refuse(forward, ForwardErrors.otherHistory());
        return;
      }
      Leader leader = leaders.leader();
      if (leader == null || !leader.here()) {
        answerer.refuse(forward, ForwardErrors.notLeader(settings.electionMs()));
        return;
      }
      long arrivedNanos = System.nanoTime();
      long deadlineNanos = arrivedNanos + TimeUnit.MILLISECONDS.toNanos(forward.remainingMs());
      CompletionStage<Outcome> submitted;
      try {
        submitted = local.submit(forward.body(), deadlineNanos);
      } catch (RuntimeException problem) {
        answerer.refuse(forward, reason(problem));
        return;
      }
      submitted.whenComplete(
          (outcome, failure) -> {
            if (failure == null) {
              answerer.answer(answer(forward, arrivedNanos, outcome));
            } else {
              answerer.refuse(forward, reason(failure));
            }
          });
    }

    private Answer answer(Forward forward, long arrivedNanos, Outcome settled) {
      OptionalLong submitted =
          forward.submitted() == null ? OptionalLong.empty() : clocks.toLocal(forward.submitted());
      StageTimes times =
          submitted.isEmpty() || settled.times() == null
              ? null
              : settled.times().forwardedIn(arrivedNanos - submitted.getAsLong());
      return new Answer(forward.sender(), forward.sequence(), settled.withTimes(times));
    }

    /** Only the product's own errors show whether the body entered. */
    private static TallystickException reason(Throwable failure) {
      TallystickException known = WireErrors.known(failure);
      if (known != null) {
        return known;
      }
      LOG.error("a forwarded body failed", failure);
      return ForwardErrors.unknown("the leader failed");
    }
  }

  /** The actors for responses, by the sender's address. */
  private static final class Answerers {
    private static final int KEPT_MAX = 256;

    private record Key(String address, boolean bundled) {}

    private final ActorRefResolver resolver;
    private final Outboxes outboxes;
    private final ForwardSettings settings;
    private final Map<Key, Answerer> known =
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<Key, Answerer> eldest) {
            return size() > KEPT_MAX;
          }
        };

    Answerers(ActorSystem<?> system, ForwardSettings settings, Outboxes outboxes) {
      this.resolver = ActorRefResolver.get(system);
      this.outboxes = outboxes;
      this.settings = settings;
    }

    Answerer of(String address, boolean bundled) {
      return known.computeIfAbsent(new Key(address, bundled), this::create);
    }

    private Answerer create(Key key) {
      String system = key.address + "/system/";
      ActorRef<ForwardMessage> ordinary = resolver.resolveActorRef(system + settings.answersName());
      ActorRef<ForwardMessage> large =
          resolver.resolveActorRef(system + settings.largeAnswersName());
      if (!key.bundled) {
        return new Answerer(ordinary::tell, large);
      }
      Outbox<ForwardMessage> outbox =
          outboxes.create(ForwardCodec::bytesMax, all -> ordinary.tell(new Bundle(all)));
      return new Answerer(response -> outbox.add(response, Wait.NONE), large);
    }
  }

  /** The way back to the {@link Forwarder} of one node, for responses of ordinary size. */
  @FunctionalInterface
  private interface ResponseSender {
    /**
     * Called at most once for a forwarded body: on the apply thread if the body settled, and
     * otherwise on the thread that refused it. Must not block. A lost response is not sent again.
     */
    void send(ForwardMessage response);
  }

  /** Sends responses to one node. */
  private record Answerer(ResponseSender ordinary, ActorRef<ForwardMessage> large) {
    void answer(Answer answer) {
      if (OutcomeCodec.bytesMax(answer.outcome()) <= ForwardSettings.ORDINARY_BYTES_MAX) {
        ordinary.send(answer);
      } else {
        large.tell(answer);
      }
    }

    void refuse(ForwardMessage forward, TallystickException reason) {
      ordinary.send(new ForwardMessage.Refusal(forward.sender(), forward.sequence(), reason));
    }
  }
}

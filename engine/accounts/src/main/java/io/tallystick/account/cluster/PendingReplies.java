package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountMessage;
import io.tallystick.account.FutureReply;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.CommonError;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** This node's commands that are waiting for responses from guarded accounts' actors. */
final class PendingReplies implements ShardWatch.Losses {
  /** Longer than the timeout of any request; later responses are dropped. */
  private static final long WAIT_MS_MAX = 60_000;

  /**
   * How long a response may still arrive from an account's former node after the account has moved.
   * Messages in transit at that time may have been lost.
   */
  private static final long MOVED_MS = 1_000;

  /**
   * How long after its deadline a transfer still waits; longer than the API does. Akka drops
   * messages during a shard's handoff, and may then assign the shard to the same node, so that no
   * move is ever reported.
   */
  private static final long OVERDUE_MS = 2_000;

  /** Maximum number of waiting commands; further ones get 429. */
  static final int WAITING_MAX = 16_384;

  private enum Sweep implements AccountMessage {
    NOW
  }

  /** Begins at random, so that a response to this node's previous run matches no command. */
  private final AtomicLong sequences = new AtomicLong(new SecureRandom().nextLong());

  private final Map<Long, Waiting> waiting = new ConcurrentHashMap<>();
  private final ActorRef<RemoteAnswer> home;

  /**
   * @param name of the actor that receives the responses
   */
  PendingReplies(ActorSystem<?> system, String name) {
    this.home = system.systemActorOf(taking(), name, Props.empty()).narrow();
  }

  private final class Waiting extends FutureReply implements Addressed {
    private final long sequence;
    private volatile int shard;
    private volatile Address sentTo;
    private volatile long untilNanos = inMs(WAIT_MS_MAX);

    Waiting(long sequence) {
      this.sequence = sequence;
    }

    void expireBy(long nanos) {
      if (nanos - untilNanos < 0) {
        untilNanos = nanos;
      }
    }

    @Override
    public ActorRef<RemoteAnswer> home() {
      return home;
    }

    @Override
    public long sequence() {
      return sequence;
    }
  }

  /** A reply that can be used from this node and others. */
  FutureReply next() {
    Waiting reply = new Waiting(sequences.incrementAndGet());
    if (waiting.size() >= WAITING_MAX) {
      reply.failed(
          AccountError.ACCOUNTS_BUSY.retry("too many commands are waiting for a response", 1_000));
      return reply;
    }
    waiting.put(reply.sequence, reply);
    reply.answer().whenComplete((answer, problem) -> waiting.remove(reply.sequence));
    return reply;
  }

  /**
   * A command is about to be sent to a shard's node.
   *
   * @return false if it must not be sent, because its caller already has an error
   */
  boolean sent(AccountCommand.Request command, int shard, Address node) {
    if (command.reply() instanceof Waiting one) {
      if (one.answer().isDone()) {
        return false;
      }
      one.shard = shard;
      one.sentTo = node;
      if (command instanceof AccountCommand.Submit submit) {
        one.expireBy(submit.deadlineNanos() + TimeUnit.MILLISECONDS.toNanos(OVERDUE_MS));
      }
    }
    return true;
  }

  @Override
  public void moved(int shard, Address home) {
    long untilNanos = inMs(MOVED_MS);
    for (Waiting reply : waiting.values()) {
      boolean elsewhere =
          reply.sentTo != null && reply.shard == shard && !reply.sentTo.equals(home);
      if (elsewhere) {
        reply.expireBy(untilNanos);
      }
    }
  }

  private static long inMs(long ms) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Its callers get an error, so that they can retry instead of waiting. */
  @Override
  public void lost(Address node) {
    for (Waiting reply : waiting.values()) {
      if (node.equals(reply.sentTo)) {
        reply.failed(
            CommonError.OUTCOME_UNKNOWN.error("the node of the account's actor is unreachable"));
      }
    }
  }

  private Behavior<AccountMessage> taking() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Sweep.NOW, Duration.ofSeconds(1));
          return Behaviors.receive(AccountMessage.class)
              .onMessage(
                  RemoteAnswer.class,
                  answer -> {
                    take(answer);
                    return Behaviors.same();
                  })
              .onMessage(
                  Sweep.class,
                  sweep -> {
                    sweep();
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** Completes a reply; ignores a response that nothing waits for. */
  void take(RemoteAnswer remote) {
    Waiting reply = waiting.get(remote.sequence());
    if (reply == null) {
      return;
    }
    if (remote.problem() != null) {
      reply.failed(remote.problem());
    } else if (remote.answer().outcome() != null) {
      reply.settled(remote.answer().outcome());
    } else if (remote.answer().granted() != null) {
      reply.granted(remote.answer().granted());
    } else {
      reply.document(remote.answer().waits(), remote.answer().document());
    }
  }

  private void sweep() {
    long now = System.nanoTime();
    for (Waiting reply : waiting.values()) {
      if (now - reply.untilNanos > 0) {
        reply.failed(CommonError.OUTCOME_UNKNOWN.error("the account's actor did not respond"));
      }
    }
  }
}

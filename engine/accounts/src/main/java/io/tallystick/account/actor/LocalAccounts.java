package io.tallystick.account.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.tallystick.account.AccountCommand;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The parent of account actors that are not sharded; it does for them what a shard does. It creates
 * an actor on demand, and holds the commands for one that is stopping until it has stopped. So an
 * account never has two actors here, and no actor stops with unread commands.
 */
final class LocalAccounts extends AbstractBehavior<LocalAccounts.Message> {
  sealed interface Message {}

  /** A command for an account's actor. */
  record Deliver(Id account, AccountCommand.Sent command) implements Message {}

  private record Idle(Id account) implements Message {}

  private record Gone(Id account) implements Message {}

  private record Sweep(long idleNanos) implements Message {}

  /** Creates an account's actor; the actor may call the runnable when it is idle. */
  interface Maker {
    Behavior<AccountCommand> make(Id account, Runnable onIdle);
  }

  private static final class Child {
    private final ActorRef<AccountCommand> actor;
    private long usedAtNanos;

    Child(ActorRef<AccountCommand> actor) {
      this.actor = actor;
    }
  }

  private final Maker maker;
  private final int actorsMax;

  /** The least recently used comes first. */
  private final Map<Id, Child> running = new LinkedHashMap<>(16, 0.75f, true);

  /** The commands for the successors of actors that are stopping. */
  private final Map<Id, List<Deliver>> stopping = new HashMap<>();

  private LocalAccounts(ActorContext<Message> context, Maker maker, int actorsMax) {
    super(context);
    this.maker = maker;
    this.actorsMax = actorsMax;
  }

  /**
   * For actors that are stopped after a time without use, or to make room for others.
   *
   * @param actorsMax beyond this number, the least recently used actor is stopped
   */
  static Behavior<Message> evicting(Behavior<AccountCommand> actor, int actorsMax, long idleMs) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(
                      new Sweep(TimeUnit.MILLISECONDS.toNanos(idleMs)),
                      Duration.ofMillis(Math.max(1, idleMs / 4)));
                  return new LocalAccounts(context, (account, onIdle) -> actor, actorsMax);
                }));
  }

  /** For actors that report when they are idle. */
  static Behavior<Message> guarding(Maker maker) {
    return Behaviors.setup(context -> new LocalAccounts(context, maker, Integer.MAX_VALUE));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(Idle.class, idle -> stop(idle.account))
        .onMessage(Gone.class, this::onGone)
        .onMessage(Sweep.class, this::onSweep)
        .build();
  }

  private Behavior<Message> onDeliver(Deliver delivery) {
    Child child = running.get(delivery.account);
    if (child == null) {
      List<Deliver> held = stopping.get(delivery.account);
      if (held != null) {
        held.add(delivery);
        return this;
      }
      child = start(delivery.account);
    }
    child.usedAtNanos = System.nanoTime();
    child.actor.tell(delivery.command);
    return this;
  }

  private Child start(Id account) {
    if (running.size() >= actorsMax) {
      stop(running.keySet().iterator().next());
    }
    ActorRef<Message> self = getContext().getSelf();
    Behavior<AccountCommand> actor = maker.make(account, () -> self.tell(new Idle(account)));
    Child child = new Child(getContext().spawnAnonymous(actor, DispatcherSelector.sameAsParent()));
    running.put(account, child);
    getContext().watchWith(child.actor, new Gone(account));
    return child;
  }

  private Behavior<Message> stop(Id account) {
    Child child = running.remove(account);
    if (child != null) {
      stopping.put(account, new ArrayList<>(0));
      child.actor.tell(new AccountCommand.Stop());
    }
    return this;
  }

  /** The actor has stopped on request, or has failed. */
  private Behavior<Message> onGone(Gone gone) {
    running.remove(gone.account);
    List<Deliver> held = stopping.remove(gone.account);
    if (held != null) {
      held.forEach(this::onDeliver);
    }
    return this;
  }

  private Behavior<Message> onSweep(Sweep sweep) {
    long now = System.nanoTime();
    running.entrySet().stream()
        .takeWhile(child -> now - child.getValue().usedAtNanos > sweep.idleNanos)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::stop);
    return this;
  }
}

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
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Manages the account actors on this node by id: creates them on demand and stops idle ones. It
 * forwards all their commands, so no actor stops with unread commands.
 */
final class LocalAccounts extends AbstractBehavior<LocalAccounts.Message> {
  sealed interface Message {}

  /** A command for an account's actor. */
  record Deliver(Id account, AccountCommand.Sent command) implements Message {}

  private record Idle(Id account) implements Message {}

  private record Gone(Id account, ActorRef<AccountCommand> actor) implements Message {}

  private enum Sweep implements Message {
    NOW
  }

  /** Creates an account's actor; the actor calls the runnable when it is idle. */
  interface Maker {
    Behavior<AccountCommand> make(Id account, Runnable onIdle);
  }

  private final Maker maker;
  private final Predicate<Id> isIdle;
  private final IntConsumer active;
  private final Map<Id, ActorRef<AccountCommand>> children = new HashMap<>();

  private LocalAccounts(
      ActorContext<Message> context, Maker maker, Predicate<Id> isIdle, IntConsumer active) {
    super(context);
    this.maker = maker;
    this.isIdle = isIdle;
    this.active = active;
  }

  /**
   * For actors that are stopped after a time without use.
   *
   * @param usedAtNanos when an account was last used, as {@link System#nanoTime()}
   */
  static Behavior<Message> thin(
      Function<Id, Behavior<AccountCommand>> maker,
      ToLongFunction<Id> usedAtNanos,
      long idleMs,
      IntConsumer active) {
    long idleNanos = TimeUnit.MILLISECONDS.toNanos(idleMs);
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(
                      Sweep.NOW, Duration.ofMillis(Math.max(1, idleMs / 4)));
                  return new LocalAccounts(
                      context,
                      (id, onIdle) -> maker.apply(id),
                      id -> System.nanoTime() - usedAtNanos.applyAsLong(id) > idleNanos,
                      active);
                }));
  }

  /** For actors that report when they are idle. */
  static Behavior<Message> guarding(Maker maker) {
    return Behaviors.setup(context -> new LocalAccounts(context, maker, id -> false, count -> {}));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(Idle.class, this::onIdle)
        .onMessage(Gone.class, this::onGone)
        .onMessage(Sweep.class, this::onSweep)
        .build();
  }

  private Behavior<Message> onDeliver(Deliver delivery) {
    ActorRef<AccountCommand> actor = children.get(delivery.account);
    if (actor == null) {
      ActorRef<Message> self = getContext().getSelf();
      Runnable idle = () -> self.tell(new Idle(delivery.account));
      actor =
          getContext()
              .spawnAnonymous(
                  maker.make(delivery.account, idle), DispatcherSelector.sameAsParent());
      children.put(delivery.account, actor);
      getContext().watchWith(actor, new Gone(delivery.account, actor));
      active.accept(children.size());
    }
    actor.tell(delivery.command);
    return this;
  }

  private Behavior<Message> onIdle(Idle idle) {
    ActorRef<AccountCommand> actor = children.remove(idle.account);
    if (actor != null) {
      actor.tell(new AccountCommand.Stop());
    }
    return this;
  }

  /** An actor that failed can be replaced by a new one. */
  private Behavior<Message> onGone(Gone gone) {
    children.remove(gone.account, gone.actor);
    return this;
  }

  private Behavior<Message> onSweep(Sweep sweep) {
    for (var all = children.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Id, ActorRef<AccountCommand>> child = all.next();
      if (isIdle.test(child.getKey())) {
        child.getValue().tell(new AccountCommand.Stop());
        all.remove();
      }
    }
    active.accept(children.size());
    return this;
  }
}

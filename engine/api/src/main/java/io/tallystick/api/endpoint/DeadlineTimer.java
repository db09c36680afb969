package io.tallystick.api.endpoint;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import io.netty.util.HashedWheelTimer;
import io.netty.util.Timeout;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A timer for deadlines, nearly all of which are cancelled. Akka's scheduler keeps cancelled timers
 * until they are due, usually for 10 s: a hundred thousand objects copied by every garbage
 * collection. This timer drops them within two ticks.
 */
final class DeadlineTimer implements Extension {
  /** Deadlines fire up to one tick late. */
  private static final long TICK_MS = 50;

  private static final int TICKS = 512;
  private static final int UNBOUNDED = -1;
  private static final Id ID = new Id();

  private final HashedWheelTimer wheel;

  private DeadlineTimer(Executor executor) {
    wheel =
        new HashedWheelTimer(
            new DefaultThreadFactory("deadlines", true),
            TICK_MS,
            TimeUnit.MILLISECONDS,
            TICKS,
            false,
            UNBOUNDED,
            executor);
  }

  private static final class Id extends AbstractExtensionId<DeadlineTimer> {
    @Override
    public DeadlineTimer createExtension(ExtendedActorSystem system) {
      DeadlineTimer timer = new DeadlineTimer(system.dispatcher());
      system.registerOnTermination(timer.wheel::stop);
      return timer;
    }
  }

  /** The timer of an actor system, which stops with it. */
  static DeadlineTimer of(ActorSystem system) {
    return ID.get(system);
  }

  /** Runs a task on the system's dispatcher after a delay, unless it is cancelled. */
  Timeout after(Duration wait, Runnable then) {
    return wheel.newTimeout(due -> then.run(), wait.toNanos(), TimeUnit.NANOSECONDS);
  }
}

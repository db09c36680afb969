package io.tallystick.account.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.SettlementError;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The actor of an ordinary account, one that is not guarded. It submits the account's single
 * transfers in their order of arrival, and limits the number in flight. It stores nothing and has
 * no authority: the ledger decides, so a transfer that bypasses it is just as safe.
 *
 * <p>When told to stop, it first waits for its transfers in flight. Its parent holds further ones
 * for its successor meanwhile, so the order and the limit also hold across an eviction.
 */
public final class AccountActor extends ExtensibleBehavior<AccountCommand> {
  private static final long RETRY_AFTER_MS = 200;

  /** Interval at which a stopping actor checks for transfers in flight. */
  private static final Duration DRAIN_CHECK = Duration.ofMillis(10);

  private final Intake intake;
  private final int inFlightMax;
  private final AccountActorStats stats;

  /** Decremented by the thread that has the outcome, which saves a message for each transfer. */
  private final AtomicInteger inFlight = new AtomicInteger();

  /** The latest deadline of a submitted transfer; no caller waits beyond it. */
  private long busyUntilNanos = System.nanoTime();

  private AccountActor(Intake intake, int inFlightMax, AccountActorStats stats) {
    this.intake = intake;
    this.inFlightMax = inFlightMax;
    this.stats = stats;
  }

  /**
   * @param inFlightMax maximum number of transfers in flight; further ones get 429
   */
  public static Behavior<AccountCommand> create(
      Intake intake, int inFlightMax, AccountActorStats stats) {
    return Behaviors.setup(
        context -> {
          stats.started();
          return new AccountActor(intake, inFlightMax, stats);
        });
  }

  /** Runs the actor on its sender's thread: waking another would cost more than its work. */
  public static Props dispatcher() {
    return DispatcherSelector.fromConfig("tallystick.accounts.doors-dispatcher");
  }

  @Override
  public Behavior<AccountCommand> receive(
      TypedActorContext<AccountCommand> context, AccountCommand command) {
    if (command instanceof AccountCommand.Submit submit) {
      onSubmit(submit);
      return Behaviors.same();
    }
    if (!(command instanceof AccountCommand.Stop)) {
      return Behaviors.unhandled();
    }
    if (inFlight.get() == 0 || System.nanoTime() - busyUntilNanos > 0) {
      return Behaviors.stopped();
    }
    context.asJava().scheduleOnce(DRAIN_CHECK, context.asJava().getSelf(), command);
    return Behaviors.same();
  }

  @Override
  public Behavior<AccountCommand> receiveSignal(
      TypedActorContext<AccountCommand> context, Signal signal) {
    if (signal instanceof PostStop) {
      stats.stopped();
    }
    return Behaviors.same();
  }

  private void onSubmit(AccountCommand.Submit submit) {
    if (submit.deadlineNanos() - System.nanoTime() <= 0) {
      submit.reply().failed(late());
    } else if (inFlight.get() >= inFlightMax) {
      stats.refuse();
      submit.reply().failed(busy());
    } else {
      stats.pass();
      inFlight.incrementAndGet();
      if (submit.deadlineNanos() - busyUntilNanos > 0) {
        busyUntilNanos = submit.deadlineNanos();
      }
      intake
          .submit(submit.body(), submit.deadlineNanos())
          .whenComplete(
              (outcome, problem) -> {
                // Before the response, so that the caller's next transfer finds room.
                inFlight.decrementAndGet();
                submit.reply().ended(outcome, problem);
              });
    }
  }

  private static TallystickException late() {
    return SettlementError.DEADLINE_PASSED.retry(
        "the deadline passed before the transfer reached the actor of its account", RETRY_AFTER_MS);
  }

  private static TallystickException busy() {
    return AccountError.ACCOUNT_BUSY.retry(
        "too many transfers of this account are in flight; slow down, or send several"
            + " transfers per request",
        RETRY_AFTER_MS);
  }
}

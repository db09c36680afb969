package io.tallystick.account.actor;

import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.Debtor;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Routes the single transfers of one account on their callers' threads, and limits the number in
 * flight. The account's actor registers it and supplies what it knows about the account.
 *
 * <p>A message to the actor for each transfer would change the actor's memory each time. With
 * thousands of active accounts, the collector then scans them all in every pause, which took 8 of
 * 15 ms.
 *
 * <p>Transfers submitted by anyone but the owner go directly to the ledger, which refuses them.
 * They do not count towards the limit and never reach the actor of a guarded account, so that
 * others cannot exhaust the owner's limits.
 */
final class TransferRouter {
  private static final long RETRY_AFTER_MS = 200;

  private final AccountEngine engine;
  private final Consumer<AccountCommand.Submit> guard;
  private final AccountActorStats stats;
  private final int inFlightMax;
  private final AtomicInteger inFlight = new AtomicInteger();

  /** Null until the actor has looked it up. */
  private volatile Debtor debtor;

  private volatile long usedAtNanos = System.nanoTime();

  /**
   * @param guard receives the account's transfers if it is guarded
   * @param inFlightMax maximum number of transfers in flight; further ones get 429
   */
  TransferRouter(
      AccountEngine engine,
      Consumer<AccountCommand.Submit> guard,
      AccountActorStats stats,
      int inFlightMax) {
    this.engine = engine;
    this.guard = guard;
    this.stats = stats;
    this.inFlightMax = inFlightMax;
  }

  /** The account's properties; null if it does not exist yet. */
  void know(Debtor found) {
    debtor = found;
  }

  /** When it was last used, as {@link System#nanoTime()}. */
  long usedAtNanos() {
    return usedAtNanos;
  }

  /** Routes a transfer, unless the account's properties are required and unknown. */
  boolean pass(AccountCommand.Submit submit) {
    usedAtNanos = System.nanoTime();
    // Without guarded accounts and participants, the lookup on the apply thread is unnecessary.
    if (debtor == null && engine.hasGuardsOrParticipants()) {
      return false;
    }
    route(submit);
    return true;
  }

  /** Routes a transfer with what is known about the account. */
  void route(AccountCommand.Submit submit) {
    Debtor known = debtor;
    // An account that is unknown here may be guarded; the ledger then refuses the transfer.
    if (known != null && !known.isDebitedBy(submit.body().submitter())) {
      stats.pass();
      send(submit, () -> {});
    } else if (known != null && known.guarded()) {
      stats.guard();
      guard.accept(submit);
    } else if (takePlace()) {
      stats.pass();
      send(submit, this::leavePlace);
    } else {
      refuse(submit);
    }
  }

  /** Counts a transfer as in flight; returns false at the limit. */
  boolean takePlace() {
    if (inFlight.incrementAndGet() <= inFlightMax) {
      return true;
    }
    leavePlace();
    return false;
  }

  void leavePlace() {
    inFlight.decrementAndGet();
  }

  void refuse(AccountCommand.Submit submit) {
    stats.refuse();
    submit
        .reply()
        .failed(
            TallystickException.retry(
                ErrorKind.TOO_MANY,
                "account_busy",
                "too many transfers of this account are in flight; slow down, or send several"
                    + " transfers per request",
                RETRY_AFTER_MS));
  }

  /** Submits the transfer; {@code done} runs before the response. */
  private void send(AccountCommand.Submit submit, Runnable done) {
    engine
        .submit(submit.body(), submit.deadlineNanos())
        .whenComplete(
            (outcome, problem) -> {
              done.run();
              if (problem == null) {
                submit.reply().settled(outcome);
              } else {
                submit.reply().failed(WireErrors.ofEngine(problem));
              }
            });
  }
}

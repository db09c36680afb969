package io.tallystick.storage.journal;

import akka.actor.typed.ActorSystem;
import io.tallystick.account.actor.Accounts;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the actors of accounts with requests that wait for approvals. After a restart or the loss
 * of a node, an actor would otherwise start only when its account is used. Until then, fully
 * approved transfers would not settle and others would not expire. The leader does this for all
 * nodes.
 */
public final class WaitingWatch {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingWatch.class);

  /** Interval between rounds. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Number of accounts per round; the others follow in later rounds. */
  static final int AT_ONCE = 1_024;

  private final BooleanSupplier leads;
  private final Supplier<CompletionStage<Boolean>> anyGuarded;
  private final Accounts accounts;
  private String last = "";

  private WaitingWatch(
      BooleanSupplier leads, Supplier<CompletionStage<Boolean>> anyGuarded, Accounts accounts) {
    this.leads = leads;
    this.anyGuarded = anyGuarded;
    this.accounts = accounts;
  }

  /**
   * Starts the rounds, which end with the actor system.
   *
   * @param leads whether this node currently leads
   * @param anyGuarded whether the ledger has an account that was ever claimed; otherwise nothing is
   *     read
   */
  public static void begin(
      ActorSystem<?> system,
      BooleanSupplier leads,
      Supplier<CompletionStage<Boolean>> anyGuarded,
      Accounts accounts,
      Duration interval) {
    WaitingWatch watch = new WaitingWatch(leads, anyGuarded, accounts);
    system
        .scheduler()
        .scheduleWithFixedDelay(interval, interval, watch::look, system.executionContext());
  }

  private void look() {
    if (!leads.getAsBoolean()) {
      return;
    }
    anyGuarded
        .get()
        .thenCompose(
            any -> any ? accounts.withWaiting() : CompletableFuture.completedStage(List.<Id>of()))
        .whenComplete(
            (all, problem) -> {
              if (problem == null) {
                wake(all);
              } else {
                LOG.debug("cannot find out where requests wait for approvals", problem);
              }
            });
  }

  /** The responses do not matter: a started actor takes care of its waiting requests. */
  private synchronized void wake(List<Id> all) {
    List<Id> next =
        all.stream().filter(id -> id.toHex().compareTo(last) > 0).limit(AT_ONCE).toList();
    next.forEach(id -> accounts.waiting(id, null, 1, Id.ZERO));
    last = next.size() < AT_ONCE ? "" : next.get(AT_ONCE - 1).toHex();
  }
}

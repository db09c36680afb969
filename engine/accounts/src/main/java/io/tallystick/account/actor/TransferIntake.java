package io.tallystick.account.actor;

import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand.Submit;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.Debtor;
import io.tallystick.account.FutureReply;
import io.tallystick.account.error.AccountError;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Sends each single transfer that this node receives to the actor of the account that it debits, in
 * the order of arrival. Thread-safe.
 *
 * <p>A transfer goes straight to the ledger if the account is unknown here, or if its submitter may
 * not debit it. So others can neither use up an owner's limits nor fill the node with actors.
 */
final class TransferIntake {
  /** Maximum number of transfers that wait for the lookup of their account; beyond it, 429. */
  static final int WAITING_MAX = 16_384;

  private static final long RETRY_AFTER_MS = 1_000;

  /** Sends a transfer on, once the properties of its account are known. Must not block. */
  @FunctionalInterface
  interface Route {
    /**
     * @param debtor null if the account is unknown here, or the submitter may not debit it
     */
    void send(Id account, Debtor debtor, Submit transfer);
  }

  private record Waiting(Submit transfer, Route route) {
    void send(Id account, Debtor debtor) {
      boolean may = debtor != null && debtor.isDebitedBy(transfer.body().submitter());
      route.send(account, may ? debtor : null, transfer);
    }
  }

  private final AccountEngine engine;
  private final AccountActors actors;
  private final AccountActorStats stats;
  private final Executor executor;
  private final int knownMax;

  /** An account is added only after the transfers that waited for it, which keeps their order. */
  private final Map<Id, Debtor> known = new ConcurrentHashMap<>();

  // Guarded by this object's lock, as are all changes of known.
  private final Queue<Id> knownOldestFirst = new ArrayDeque<>();
  private final Map<Id, List<Waiting>> waiting = new HashMap<>();
  private int waitingCount;

  /**
   * @param executor continues after a lookup, which completes on the apply thread
   * @param knownMax number of accounts whose properties are cached
   */
  TransferIntake(
      AccountEngine engine,
      AccountActors actors,
      AccountActorStats stats,
      Executor executor,
      int knownMax) {
    this.engine = engine;
    this.actors = actors;
    this.stats = stats;
    this.executor = executor;
    this.knownMax = knownMax;
  }

  /** For a transfer that this node has received from its caller. */
  void submit(Id account, Submit transfer) {
    submit(account, transfer, this::route);
  }

  void submit(Id account, Submit submit, Route route) {
    Waiting transfer = new Waiting(submit, route);
    Debtor debtor = known.get(account);
    if (debtor != null) {
      transfer.send(account, debtor);
    } else if (enqueue(account, transfer)) {
      engine
          .debtor(account)
          .whenCompleteAsync(
              (found, problem) -> release(account, problem == null ? found.orElse(null) : null),
              executor);
    }
  }

  /** Returns whether the caller must look the account up. */
  private synchronized boolean enqueue(Id account, Waiting transfer) {
    if (waitingCount >= WAITING_MAX) {
      transfer
          .transfer
          .reply()
          .failed(
              AccountError.ACCOUNTS_BUSY.retry(
                  "too many transfers are waiting for the lookup of their accounts",
                  RETRY_AFTER_MS));
      return false;
    }
    waitingCount++;
    boolean first = !waiting.containsKey(account);
    waiting.computeIfAbsent(account, none -> new ArrayList<>(1)).add(transfer);
    if (first) {
      // It may have become known since the caller checked; later transfers must not overtake.
      known.remove(account);
    }
    return first;
  }

  /** Routes the waiting transfers outside the lock, and then those that arrived meanwhile. */
  private void release(Id account, Debtor debtor) {
    List<Waiting> next;
    do {
      next = take(account, debtor);
      next.forEach(transfer -> transfer.send(account, debtor));
    } while (debtor != null && !next.isEmpty());
  }

  private synchronized List<Waiting> take(Id account, Debtor debtor) {
    List<Waiting> taken = waiting.remove(account);
    waitingCount -= taken.size();
    if (debtor != null && taken.isEmpty()) {
      known.put(account, debtor);
      knownOldestFirst.add(account);
      if (knownOldestFirst.size() > knownMax) {
        known.remove(knownOldestFirst.remove());
      }
    } else if (debtor != null) {
      waiting.put(account, new ArrayList<>(0));
    }
    return taken;
  }

  /** Should an account that is unknown here be guarded, the ledger refuses the transfer. */
  private void route(Id account, Debtor debtor, Submit transfer) {
    if (debtor == null) {
      transfer.sendTo(engine);
    } else if (debtor.guarded()) {
      stats.guard();
      FutureReply reply = actors.replies().create();
      reply.passTo(transfer.reply());
      actors
          .guarded()
          .deliver(account, new Submit(transfer.body(), transfer.deadlineNanos(), reply));
    } else {
      actors.ordinary().deliver(account, transfer);
    }
  }
}

package io.tallystick.storage.archive;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The actors' journal of policies. Opening a lost policy waits for {@link #examineAwaited}. */
final class RecoveringJournal implements EntityJournal {
  private final EntityJournal journal;
  private final Claims claims;
  private final LostPolicies lost;
  private final Map<Id, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();

  RecoveringJournal(EntityJournal journal, Claims claims, LostPolicies lost) {
    this.journal = journal;
    this.claims = claims;
    this.lost = lost;
  }

  @Override
  public CompletionStage<Opened> open(String id) {
    Optional<Id> account = JournalIds.account(id);
    if (account.isEmpty()) {
      return journal.open(id);
    }
    return claims
        .of(account.get())
        .exceptionally(ledgerStopped -> Optional.empty())
        .thenCompose(
            claim ->
                journal.open(id).thenCompose(opened -> recovered(account.get(), claim, opened)));
  }

  private CompletionStage<Opened> recovered(
      Id account, Optional<Claims.Claim> claim, Opened opened) {
    if (claim.isEmpty()
        || lost.accounts().contains(account)
        || !ArchivedGuard.isLost(account, opened, claim.get().view())) {
      return CompletableFuture.completedStage(opened);
    }
    opened.close();
    return awaited
        .computeIfAbsent(account, any -> new CompletableFuture<>())
        .thenCompose(examined -> journal.open(JournalIds.of(account)));
  }

  void examineAwaited() {
    Map<Id, CompletableFuture<Void>> taken = Map.copyOf(awaited);
    if (taken.isEmpty()) {
      return;
    }
    awaited.keySet().removeAll(taken.keySet());
    try {
      lost.examine(taken.keySet());
      taken.values().forEach(waiter -> waiter.complete(null));
    } catch (RuntimeException problem) {
      taken.values().forEach(waiter -> waiter.completeExceptionally(problem));
      throw problem;
    }
  }

  @Override
  public CompletionStage<Opened> read(String id) {
    return journal.read(id);
  }

  @Override
  public CompletionStage<Long> noteWaiting(String id, long untilMs) {
    return journal.noteWaiting(id, untilMs);
  }

  @Override
  public CompletionStage<Set<String>> waiting() {
    return journal.waiting();
  }
}

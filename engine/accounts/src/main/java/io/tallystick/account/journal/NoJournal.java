package io.tallystick.account.journal;

import io.tallystick.persistence.error.PersistenceError;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The journal of a cluster without Cassandra, which cannot store policies. Guarded accounts cannot
 * be debited.
 */
public final class NoJournal implements EntityJournal {
  @Override
  public CompletionStage<Opened> open(String id) {
    return unavailable();
  }

  @Override
  public CompletionStage<Long> noteWaiting(String id, long untilMs) {
    return unavailable();
  }

  @Override
  public CompletionStage<Set<String>> waiting() {
    return unavailable();
  }

  private static <T> CompletionStage<T> unavailable() {
    return CompletableFuture.failedFuture(
        PersistenceError.POLICY_UNAVAILABLE.retry(
            "a cluster stores policies in Cassandra, and this one has none", 30_000));
  }
}

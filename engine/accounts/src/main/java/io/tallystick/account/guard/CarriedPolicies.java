package io.tallystick.account.guard;

import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Approval;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates policies from a node's former journal. When an account is opened whose policy is newer
 * there, the policy is copied; the former journal stays unchanged. Since versions only increase,
 * they show which one is newer.
 */
public final class CarriedPolicies implements EntityJournal {
  private static final Logger LOG = LoggerFactory.getLogger(CarriedPolicies.class);

  private final EntityJournal present;
  private final EntityJournal former;
  private final Set<String> lookedAt = ConcurrentHashMap.newKeySet();

  /**
   * @param present receives all writes
   * @param former read-only, and used only by this node
   */
  public CarriedPolicies(EntityJournal present, EntityJournal former) {
    this.present = present;
    this.former = former;
  }

  @Override
  public CompletionStage<Opened> open(String id) {
    Optional<Id> account = JournalIds.account(id);
    if (account.isEmpty() || lookedAt.contains(id)) {
      return present.open(id);
    }
    return former
        .open(id)
        .thenApply(opened -> state(account.get(), opened))
        .exceptionally(
            unreadable -> {
              LOG.warn("cannot migrate the earlier policy of {}", id, unreadable);
              return new GuardState(account.get());
            })
        .thenCombine(present.open(id), (old, found) -> carry(id, account.get(), old, found))
        .thenCompose(opened -> opened)
        .thenApply(
            opened -> {
              lookedAt.add(id);
              return opened;
            });
  }

  /** Reads from the journal with the newer policy. */
  @Override
  public CompletionStage<Opened> read(String id) {
    Optional<Id> account = JournalIds.account(id);
    if (account.isEmpty() || lookedAt.contains(id)) {
      return present.read(id);
    }
    return former
        .read(id)
        .thenCompose(old -> present.read(id).thenApply(now -> newer(account.get(), old, now)));
  }

  private static Opened newer(Id account, Opened old, Opened now) {
    boolean isOldNewer = state(account, old).version() > state(account, now).version();
    (isOldNewer ? now : old).close();
    return isOldNewer ? old : now;
  }

  private static GuardState state(Id account, Opened opened) {
    return GuardState.of(account, opened.snapshot(), opened.events());
  }

  private CompletionStage<Opened> carry(String id, Id account, GuardState old, Opened found) {
    if (old.version() <= state(account, found).version()) {
      return CompletableFuture.completedStage(found);
    }
    LOG.info("migrated the policy of {}, version {}", id, old.version());
    CompletionStage<?> written = note(id, old);
    for (GuardEvent event : old.summary()) {
      written =
          written.thenCompose(
              before -> found.append(GuardEventBytes.write(event), Optional.empty()));
    }
    return written.thenCompose(
        all -> {
          found.close();
          return present.open(id);
        });
  }

  /** Includes the account in lists as long as it has waiting requests. */
  private CompletionStage<?> note(String id, GuardState old) {
    return old.waiting().values().stream()
        .map(Approval::expiresAt)
        .max(Comparator.naturalOrder())
        .map(nanos -> Math.max(TimeUnit.NANOSECONDS.toMillis(nanos), System.currentTimeMillis()))
        .<CompletionStage<?>>map(untilMs -> present.noteWaiting(id, untilMs + 1))
        .orElseGet(() -> CompletableFuture.completedStage(null));
  }

  @Override
  public CompletionStage<Long> noteWaiting(String id, long untilMs) {
    return present.noteWaiting(id, untilMs);
  }

  /**
   * Journal ids of accounts with waiting requests, including those in the former journal that have
   * not been migrated.
   */
  @Override
  public CompletionStage<Set<String>> waiting() {
    return present
        .waiting()
        .thenCombine(
            former.waiting().exceptionally(unreadable -> Set.of()),
            (now, before) -> {
              Set<String> all = new HashSet<>(before);
              all.removeAll(lookedAt);
              all.addAll(now);
              return all;
            });
  }
}

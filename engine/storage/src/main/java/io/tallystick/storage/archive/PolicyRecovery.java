package io.tallystick.storage.archive;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal of policies that gets back from the archive what it has lost. A policy is lost if the
 * journal lacks the version and digest that the ledger's claim names. The claim is always read
 * first: a policy is journalled before it is claimed, so a change never looks like a loss.
 *
 * <p>One thread takes {@linkplain #step steps}. An actor here that opens a lost policy waits for
 * the next one. For actors on other nodes, the steps examine all accounts after the start and
 * daily; with an archive, also whenever a sample, one account every few seconds, shows a new loss.
 */
final class PolicyRecovery implements EntityJournal {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyRecovery.class);
  private static final int ACCOUNTS_PER_STEP = 256;
  private static final long WAIT_S_MAX = 30;
  private static final long SWEEP_EVERY_MS = Duration.ofDays(1).toMillis();
  private static final long RECHECK_EVERY_MS = Duration.ofSeconds(5).toMillis();

  /** An incomplete search is repeated after this multiple of the time that it took. */
  private static final int SEARCH_REST_FACTOR = 10;

  private final EntityJournal journal;
  private final Claims claims;
  private final Optional<Function<Map<Id, GuardView>, ArchivedPolicies.Found>> archive;
  private final InstantSource clock;
  private final Map<Id, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();
  private final Map<Id, Lost> lost = new ConcurrentHashMap<>();
  private int swept;
  private int sampled;
  private long sweepDueMs;
  private long recheckDueMs;

  /** An account whose policy was not found in the archive. */
  private record Lost(String name, long version, long searchDueMs) {}

  PolicyRecovery(
      EntityJournal journal,
      Claims claims,
      Optional<Function<Map<Id, GuardView>, ArchivedPolicies.Found>> archive,
      InstantSource clock) {
    this.journal = journal;
    this.claims = claims;
    this.archive = archive;
    this.clock = clock;
  }

  /** The accounts that cannot be debited, sorted. */
  List<String> lostNames() {
    return lost.values().stream().map(Lost::name).sorted().toList();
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
        || lost.containsKey(account)
        || !ArchivedGuard.isLost(account, opened, claim.get().view())) {
      return CompletableFuture.completedStage(opened);
    }
    opened.close();
    return awaited
        .computeIfAbsent(account, any -> new CompletableFuture<>())
        .thenCompose(examined -> journal.open(JournalIds.of(account)));
  }

  /** Returns whether more can be done at once. */
  boolean step() {
    if (!claims.anyGuarded()) {
      return false;
    }
    try {
      examineAwaited();
      if ((archive.isPresent() || !lost.isEmpty()) && clock.millis() >= recheckDueMs) {
        recheckDueMs = clock.millis() + RECHECK_EVERY_MS;
        // A replica that lags would put back a policy that has been replaced.
        await(claims.barrier());
        examine(Set.copyOf(lost.keySet()));
        sample();
      }
      return clock.millis() >= sweepDueMs && sweep();
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.UNAVAILABLE) {
        throw problem;
      }
      // An outage of the journal or the leader is reported elsewhere.
      LOG.debug("the policies cannot be examined yet", problem);
      return false;
    }
  }

  private void examineAwaited() {
    Map<Id, CompletableFuture<Void>> taken = Map.copyOf(awaited);
    if (taken.isEmpty()) {
      return;
    }
    awaited.keySet().removeAll(taken.keySet());
    try {
      examine(taken.keySet());
      taken.values().forEach(waiter -> waiter.complete(null));
    } catch (RuntimeException problem) {
      taken.values().forEach(waiter -> waiter.completeExceptionally(problem));
      throw problem;
    }
  }

  private void sample() {
    Set<Id> next = await(claims.policyVersions(sampled, 2)).keySet();
    sampled = next.size() < 2 ? 0 : sampled + 1;
    List<Id> one = next.stream().limit(1).filter(account -> !lost.containsKey(account)).toList();
    if (examine(one)) {
      swept = 0;
      sweepDueMs = 0;
    }
  }

  private boolean sweep() {
    // Stays in force if this step fails.
    sweepDueMs = clock.millis() + RECHECK_EVERY_MS;
    await(claims.barrier());
    Set<Id> accounts = await(claims.policyVersions(swept, ACCOUNTS_PER_STEP)).keySet();
    examine(accounts);
    boolean hasMore = accounts.size() == ACCOUNTS_PER_STEP;
    swept = hasMore ? swept + ACCOUNTS_PER_STEP : 0;
    sweepDueMs = hasMore ? 0 : clock.millis() + SWEEP_EVERY_MS;
    return hasMore;
  }

  /** Returns whether the archive was searched. */
  private boolean examine(Collection<Id> accounts) {
    Map<Id, Claims.Claim> wanted = new HashMap<>();
    for (Id account : accounts) {
      Optional<Claims.Claim> claim = await(claims.of(account));
      if (claim.isEmpty() || !isLost(account, claim.get().view())) {
        lost.remove(account);
      } else if (isSearchDue(lost.get(account), claim.get().view())) {
        wanted.put(account, claim.get());
      }
    }
    if (!wanted.isEmpty()) {
      search(wanted);
    }
    return !wanted.isEmpty();
  }

  private boolean isLost(Id account, GuardView claim) {
    Opened opened = await(journal.read(JournalIds.of(account)));
    opened.close();
    return ArchivedGuard.isLost(account, opened, claim);
  }

  private boolean isSearchDue(Lost before, GuardView claim) {
    return before == null
        || before.version() != claim.policyVersion()
        || clock.millis() >= before.searchDueMs();
  }

  private void search(Map<Id, Claims.Claim> wanted) {
    Map<Id, GuardView> views = new HashMap<>();
    wanted.forEach((account, claim) -> views.put(account, claim.view()));
    long beganMs = clock.millis();
    ArchivedPolicies.Found found = find(views);
    long nowMs = clock.millis();
    long dueMs =
        found.isComplete() ? Long.MAX_VALUE : nowMs + SEARCH_REST_FACTOR * (nowMs - beganMs);
    wanted.forEach(
        (account, claim) -> {
          long version = claim.view().policyVersion();
          if (found.events().containsKey(account)) {
            putBack(account, claim, found.events().get(account));
            lost.remove(account);
          } else if (lost.put(account, new Lost(claim.name(), version, dueMs)) == null) {
            LOG.error(
                "version {} of the policy of {} is neither in the journal nor in an archive of this"
                    + " node; the account cannot be debited (policy_lost)",
                version,
                claim.name());
          }
        });
  }

  private ArchivedPolicies.Found find(Map<Id, GuardView> views) {
    try {
      return archive.map(search -> search.apply(views)).orElse(ArchivedPolicies.Found.NONE);
    } catch (TallystickException reportedAsFailing) {
      return ArchivedPolicies.Found.NOT_YET;
    }
  }

  private void putBack(Id account, Claims.Claim claim, List<byte[]> events) {
    String id = JournalIds.of(account);
    Opened opened = await(journal.open(id));
    try {
      // An operator or another node may have been faster.
      if (ArchivedGuard.isLost(account, opened, claim.view())) {
        ArchivedGuard.waitsUntilMs(account, events)
            .ifPresent(ms -> await(journal.noteWaiting(id, Math.max(ms, clock.millis()) + 1)));
        events.forEach(event -> await(opened.append(event, Optional.empty())));
        LOG.warn("the journal had lost the policy of {}; restored from the archive", claim.name());
      }
    } finally {
      opened.close();
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return NodeFutures.await(stage, WAIT_S_MAX, "the policies of guarded accounts");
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

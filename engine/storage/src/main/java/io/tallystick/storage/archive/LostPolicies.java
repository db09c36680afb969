package io.tallystick.storage.archive;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects lost policies and restores them from the archive. A policy is lost if the journal lacks
 * the version and digest that the ledger's claim names. The claim is always read first: a policy is
 * journalled before it is claimed, so a change never looks like a loss.
 */
final class LostPolicies {
  private static final Logger LOG = LoggerFactory.getLogger(LostPolicies.class);
  private static final long WAIT_S_MAX = 30;

  /** An incomplete search is repeated after this multiple of the time that it took. */
  private static final int SEARCH_REST_FACTOR = 10;

  private final EntityJournal journal;
  private final Claims claims;
  private final Optional<Function<Map<Id, GuardView>, ArchivedPolicies.Found>> archive;
  private final InstantSource clock;
  private final Map<Id, Lost> lost = new ConcurrentHashMap<>();

  /** An account whose policy was not found in the archive. */
  private record Lost(String name, long version, long searchDueMs) {}

  LostPolicies(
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
  List<String> names() {
    return lost.values().stream().map(Lost::name).sorted().toList();
  }

  /** A live view, for any thread. */
  Set<Id> accounts() {
    return lost.keySet();
  }

  /** Blocks, on the thread of the recovery only. Returns whether the archive was searched. */
  boolean examine(Collection<Id> accounts) {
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
    EntityJournal.Opened opened = await(journal.read(JournalIds.of(account)));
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
    EntityJournal.Opened opened = await(journal.open(id));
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

  static <T> T await(CompletionStage<T> stage) {
    return NodeFutures.await(stage, WAIT_S_MAX, "the policies of guarded accounts");
  }
}

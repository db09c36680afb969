package io.tallystick.storage.archive;

import static io.tallystick.storage.archive.LostPolicies.await;

import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the checks for {@linkplain LostPolicies lost policies}.
 *
 * <p>One thread takes {@linkplain #step steps}. An actor here that opens a lost policy waits for
 * the next one. For actors on other nodes, the steps examine all accounts after the start and
 * daily; with an archive, also whenever a sample, one account every few seconds, shows a new loss.
 */
final class PolicyRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyRecovery.class);
  private static final int ACCOUNTS_PER_STEP = 256;
  private static final long SWEEP_EVERY_MS = Duration.ofDays(1).toMillis();
  private static final long RECHECK_EVERY_MS = Duration.ofSeconds(5).toMillis();

  private final LostPolicies lost;
  private final RecoveringJournal journal;
  private final Claims claims;
  private final boolean hasArchive;
  private final InstantSource clock;
  private int swept;
  private int sampled;
  private long sweepDueMs;
  private long recheckDueMs;

  PolicyRecovery(
      EntityJournal journal,
      Claims claims,
      Optional<Function<Map<Id, GuardView>, ArchivedPolicies.Found>> archive,
      InstantSource clock) {
    this.lost = new LostPolicies(journal, claims, archive, clock);
    this.journal = new RecoveringJournal(journal, claims, lost);
    this.claims = claims;
    this.hasArchive = archive.isPresent();
    this.clock = clock;
  }

  EntityJournal journal() {
    return journal;
  }

  List<String> lostNames() {
    return lost.names();
  }

  /** Returns whether more can be done at once. */
  boolean step() {
    if (!claims.anyGuarded()) {
      return false;
    }
    try {
      journal.examineAwaited();
      if ((hasArchive || !lost.accounts().isEmpty()) && clock.millis() >= recheckDueMs) {
        recheckDueMs = clock.millis() + RECHECK_EVERY_MS;
        // A replica that lags would put back a policy that has been replaced.
        await(claims.barrier());
        lost.examine(Set.copyOf(lost.accounts()));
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

  private void sample() {
    Set<Id> next = await(claims.policyVersions(sampled, 2)).keySet();
    sampled = next.size() < 2 ? 0 : sampled + 1;
    List<Id> one =
        next.stream().limit(1).filter(account -> !lost.accounts().contains(account)).toList();
    if (lost.examine(one)) {
      swept = 0;
      sweepDueMs = 0;
    }
  }

  private boolean sweep() {
    // Stays in force if this step fails.
    sweepDueMs = clock.millis() + RECHECK_EVERY_MS;
    await(claims.barrier());
    Set<Id> accounts = await(claims.policyVersions(swept, ACCOUNTS_PER_STEP)).keySet();
    lost.examine(accounts);
    boolean hasMore = accounts.size() == ACCOUNTS_PER_STEP;
    swept = hasMore ? swept + ACCOUNTS_PER_STEP : 0;
    sweepDueMs = hasMore ? 0 : clock.millis() + SWEEP_EVERY_MS;
    return hasMore;
  }
}

package io.tallystick.storage.archive;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.MemoryJournal;
import io.tallystick.account.guard.JournalEvents;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Two nodes share a journal, and only one has an archive. */
class PolicyRecoveryTest implements Claims {
  private static final int ACCOUNTS = 300;

  private final MemoryJournal journal = new MemoryJournal();
  private Instant now = Instant.ofEpochSecond(1_000_000);
  private long claimedVersion = 1;
  private boolean isMounted = true;
  private final PolicyRecovery withArchive =
      new PolicyRecovery(journal, this, Optional.of(this::find), () -> now);
  private final PolicyRecovery without =
      new PolicyRecovery(journal, this, Optional.empty(), () -> now);

  private ArchivedPolicies.Found find(Map<Id, GuardView> claims) {
    if (!isMounted) {
      throw PackStore.unavailable("archive", "there is no such folder");
    }
    Map<Id, List<byte[]>> events = new HashMap<>();
    claims.forEach(
        (account, claim) ->
            events.put(
                account, List.of(JournalEvents.policySet(claim.policyVersion(), Policy.OPEN))));
    return new ArchivedPolicies.Found(events, true);
  }

  @Override
  public boolean anyGuarded() {
    return true;
  }

  @Override
  public CompletionStage<?> barrier() {
    return completedStage(0L);
  }

  @Override
  public CompletionStage<Map<Id, Long>> policyVersions(int from, int countMax) {
    Map<Id, Long> versions = new LinkedHashMap<>();
    LongStream.range(from, Math.min(ACCOUNTS, from + countMax))
        .forEach(slot -> versions.put(new Id(0, slot + 1), claimedVersion));
    return completedStage(versions);
  }

  @Override
  public CompletionStage<Optional<Claim>> of(Id account) {
    GuardView view =
        new GuardView(1, Id.ZERO, claimedVersion, PolicyBytes.digest(Policy.OPEN), 0, List.of());
    return completedStage(Optional.of(new Claim("vault-" + account.low(), view)));
  }

  private void afterFiveSeconds(PolicyRecovery node) {
    now = now.plusSeconds(5);
    boolean hasMore = true;
    while (hasMore) {
      hasMore = node.step();
    }
  }

  @Test
  void aLossIsReportedUntilANodeCanReadItsArchive() {
    isMounted = false;
    afterFiveSeconds(without);
    afterFiveSeconds(withArchive);
    assertThat(without.lostNames()).hasSize(ACCOUNTS).contains("vault-300");
    assertThat(withArchive.lostNames()).hasSize(ACCOUNTS);

    isMounted = true;
    afterFiveSeconds(withArchive);
    afterFiveSeconds(without);
    assertThat(withArchive.lostNames()).isEmpty();
    assertThat(without.lostNames()).isEmpty();
    assertThat(journal.size()).isEqualTo(ACCOUNTS);
  }

  @Test
  void aRunningNodeNoticesALossWithoutAnyRequest() {
    afterFiveSeconds(withArchive);
    afterFiveSeconds(withArchive);
    assertThat(journal.size()).isEqualTo(ACCOUNTS);
    claimedVersion = 2;
    afterFiveSeconds(withArchive);
    assertThat(journal.size()).isEqualTo(2 * ACCOUNTS);
  }

  @Test
  void anActorWaitsForItsPolicyInsteadOfStartingWithoutIt() {
    CompletableFuture<EntityJournal.Opened> opened =
        withArchive.journal().open(JournalIds.of(new Id(0, ACCOUNTS))).toCompletableFuture();
    assertThat(opened).isNotDone();
    withArchive.step();
    assertThat(opened.join().events()).containsExactly(JournalEvents.policySet(1, Policy.OPEN));
  }
}

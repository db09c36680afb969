package io.tallystick.storage.archive;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Finds guarded accounts whose journal has changed, whichever node runs their actors, and captures
 * them for the archive. A new policy shows in the ledger, because its actor claims the account with
 * it; approvals change only where the journal lists waiting requests. After a start, and in each
 * new round, every account is captured once. For a single thread.
 */
final class PolicyCapture {
  private static final int ACCOUNTS_PER_READ = 4_096;
  private static final long WAIT_S_MAX = 30;

  /** Listing waiting requests takes 32 queries in Cassandra, so most steps omit it. */
  private static final int STEPS_PER_LISTING = 3;

  private record Captured(long claimedVersion, Hash digest) {}

  private final Claims claims;
  private final EntityJournal journal;
  private final BiConsumer<String, byte[]> archive;
  private final LongSupplier rounds;
  private final Map<Id, Captured> captured = new HashMap<>();

  /** The last listing: an account may leave the list when its last request ends. */
  private Set<String> listed = Set.of();

  private long steps;
  private long round;

  PolicyCapture(
      Claims claims,
      EntityJournal journal,
      BiConsumer<String, byte[]> archive,
      LongSupplier rounds) {
    this.rounds = rounds;
    this.claims = claims;
    this.journal = journal;
    this.archive = archive;
  }

  /** Captures all changes; always returns false. */
  boolean step(boolean isEnding) {
    long roundNow = rounds.getAsLong();
    if (roundNow != round) {
      round = roundNow;
      captured.clear();
    }
    Map<Id, Long> versions = await(claims.policyVersions(0, ACCOUNTS_PER_READ));
    if (versions.isEmpty()) {
      return false;
    }
    boolean lists = isEnding || steps++ % STEPS_PER_LISTING == 0;
    Set<String> waiting = lists ? await(journal.waiting()) : Set.of();
    for (int from = 0; !versions.isEmpty(); ) {
      versions.forEach(
          (account, version) -> {
            Captured before = captured.get(account);
            boolean isNew = before == null || before.claimedVersion() != version;
            if (isNew || (lists && isIn(account, waiting))) {
              capture(account, version, before);
            }
          });
      from += versions.size();
      versions = await(claims.policyVersions(from, ACCOUNTS_PER_READ));
    }
    listed = lists ? waiting : listed;
    return false;
  }

  private boolean isIn(Id account, Set<String> waiting) {
    String id = JournalIds.of(account);
    return waiting.contains(id) || listed.contains(id);
  }

  private void capture(Id account, long claimedVersion, Captured before) {
    String id = JournalIds.of(account);
    EntityJournal.Opened opened = await(journal.read(id));
    opened.close();
    byte[] bytes = ArchivedGuard.capture(account, opened);
    Hash digest = Sha256.of(bytes, 0, bytes.length);
    if (before == null || !before.digest().equals(digest)) {
      archive.accept(id, bytes);
    }
    captured.put(account, new Captured(claimedVersion, digest));
  }

  private static <T> T await(CompletionStage<T> stage) {
    return NodeFutures.await(stage, WAIT_S_MAX, "the policies of guarded accounts");
  }
}

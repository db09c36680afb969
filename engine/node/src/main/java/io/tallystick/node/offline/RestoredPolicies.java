package io.tallystick.node.offline;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.account.journal.FileJournal;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.node.NodeFutures;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Collects the captures of guarded accounts in an archive, and writes those of the restored end.
 */
final class RestoredPolicies {
  private static final long WRITE_S_MAX = 120;

  private record Claimed(String name, GuardView claim) {}

  private final Map<Id, ArchivedGuard> guards = new HashMap<>();
  private final Map<Id, Claimed> claimed = new LinkedHashMap<>();
  private OptionalLong untilNs = OptionalLong.empty();

  void add(Id account, byte[] capture) {
    if (untilNs.isEmpty()) {
      guard(account).addEarlier(capture);
    } else {
      guard(account).addLater(capture, untilNs.getAsLong());
    }
  }

  private ArchivedGuard guard(Id account) {
    return guards.computeIfAbsent(account, ArchivedGuard::new);
  }

  /**
   * Marks the restored end. Later captures may still bring its policies.
   *
   * @param timeNs {@link Long#MAX_VALUE} for the archive's end
   */
  void endAt(LedgerReads ledger, long timeNs) {
    untilNs = OptionalLong.of(timeNs);
    for (Id account : ledger.policyVersions(0, Integer.MAX_VALUE).keySet()) {
      String name = ledger.accountName(account.high(), account.low());
      GuardView claim = ledger.guard(account.high(), account.low());
      claimed.put(account, new Claimed(name == null ? account.toHex() : name, claim));
    }
  }

  private List<byte[]> events(Id account) {
    return guard(account).eventsAt(claimed.get(account).claim(), untilNs.orElseThrow());
  }

  /** A note for each account whose policy the archive lacks. */
  List<String> missing() {
    return claimed.keySet().stream()
        .filter(account -> events(account).isEmpty())
        .map(claimed::get)
        .map(
            account ->
                "The archive lacks version %d of the policy of %s. The account cannot be debited"
                        .formatted(account.claim().policyVersion(), account.name())
                    + " until an operator sets its policy again.")
        .toList();
  }

  /** Writes the journals of all accounts; durable on return. */
  void write(Path folder) {
    try (FileJournal journal = new FileJournal(folder, FileAccess.standard())) {
      for (Id account : claimed.keySet()) {
        EntityJournal.Opened opened = await(journal.open(JournalIds.of(account)));
        events(account).forEach(event -> await(opened.append(event, Optional.empty())));
        opened.close();
      }
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return NodeFutures.await(stage, WRITE_S_MAX, "the files of policies");
  }
}

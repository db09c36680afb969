package io.tallystick.recovery;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.account.journal.FileJournal;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.protocol.Id;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The journals of a recovered ledger's guarded accounts, each from the first source that has it.
 */
final class Policies {
  private static final long WAIT_S_MAX = 120;

  private final Map<Id, List<byte[]>> events = new LinkedHashMap<>();
  private final List<String> missing = new ArrayList<>();

  /**
   * @param sources the most recent first
   * @param untilNs see {@link ArchivedGuard#eventsAt}
   */
  Policies(LedgerReads ledger, List<Source> sources, long untilNs) {
    for (Id account : ledger.policyVersions(0, Integer.MAX_VALUE).keySet()) {
      GuardView claim = ledger.guard(account.high(), account.low());
      String name = ledger.accountName(account.high(), account.low());
      sources.stream()
          .map(source -> source.policy(account, claim, untilNs))
          .filter(found -> !found.isEmpty())
          .findFirst()
          .ifPresentOrElse(
              found -> events.put(account, found),
              () -> missing.add(lacks(claim, name == null ? account.toHex() : name)));
    }
  }

  private static String lacks(GuardView claim, String account) {
    return "No source has version %d of the policy of %s. The account cannot be debited until an"
            .formatted(claim.policyVersion(), account)
        + " operator sets its policy again.";
  }

  /** As {@link Source#policy}, from the journal that a node has written. */
  static List<byte[]> in(EntityJournal journal, Id account, GuardView claim, long untilNs) {
    EntityJournal.Opened opened = await(journal.read(JournalIds.of(account)));
    try {
      ArchivedGuard guard = new ArchivedGuard(account);
      guard.addEarlier(ArchivedGuard.capture(account, opened));
      return guard.eventsAt(claim, untilNs);
    } finally {
      opened.close();
    }
  }

  /** A note for each account whose policy was not found. */
  List<String> missing() {
    return List.copyOf(missing);
  }

  /** Durable on return. */
  void write(Path folder) {
    try (FileJournal journal = new FileJournal(folder, FileAccess.standard())) {
      events.forEach(
          (account, found) -> {
            EntityJournal.Opened opened = await(journal.open(JournalIds.of(account)));
            found.forEach(event -> await(opened.append(event, Optional.empty())));
            opened.close();
          });
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return NodeFutures.await(stage, WAIT_S_MAX, "the journal of policies");
  }
}

package io.tallystick.storage.archive;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.archive.AttachmentSearch;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.protocol.Id;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the policies in an archive that have the version and digest of the ledger's claims. */
public final class ArchivedPolicies {
  private ArchivedPolicies() {}

  /**
   * @param events for the journal of each account that was found: policy and waiting requests
   * @param isComplete false if a part of the archive could not be searched
   */
  public record Found(Map<Id, List<byte[]>> events, boolean isComplete) {
    static final Found NONE = new Found(Map.of(), true);
    static final Found NOT_YET = new Found(Map.of(), false);
  }

  /**
   * Reads from the newest pack backwards, until all accounts are found.
   *
   * @throws io.tallystick.base.TallystickException {@code archive_unavailable}
   */
  public static Found find(PackStore archive, Map<Id, GuardView> claims) {
    Map<Id, List<byte[]>> found = new HashMap<>();
    boolean isComplete =
        AttachmentSearch.run(
            archive,
            BatchLinks.settings(),
            claims.keySet().stream().map(JournalIds::of).collect(Collectors.toSet()),
            (name, capture) -> {
              Id account = JournalIds.account(name).orElseThrow();
              List<byte[]> events = ArchivedGuard.claimedIn(account, capture, claims.get(account));
              if (!events.isEmpty()) {
                found.put(account, events);
              }
              return !events.isEmpty();
            });
    return new Found(found, isComplete);
  }
}

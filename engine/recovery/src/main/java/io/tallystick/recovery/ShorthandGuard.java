package io.tallystick.recovery;

import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.Shorthand;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses a shorthand where {@code recover} relies on the operator to read the plan: a wrong
 * folder, a missing source, and damage that loses transfers.
 */
final class ShorthandGuard {
  private ShorthandGuard() {}

  /** Accepts whatever an interrupted run has left. */
  static void requireFolder(Shorthand shorthand, NodeFolder data) {
    if (Files.exists(data.recoveryMark())) {
      return;
    }
    if (shorthand != Shorthand.FROM_SURVIVOR) {
      DataFolders.requireNoData(data);
    } else if (!Files.exists(data.identity())) {
      throw RecoveryError.SURVIVOR_MISSING.error(
          data.root() + " is no data folder of a node; set --data to the folder that survived");
    }
  }

  static List<String> obstacles(Shorthand shorthand, Examination found, KeptHistory kept) {
    List<String> obstacles = new ArrayList<>();
    Sources sources = found.sources();
    if (shorthand == Shorthand.FROM_JOURNAL
        && sources.journals().stream().allMatch(journal -> journal.newest().isEmpty())) {
      obstacles.add(
          "No journal of this group was read. Give the node's --cassandra or --config, or continue without it with recover.");
    }
    // Damage after --until is within the loss that the operator has named.
    boolean isCutShort = !kept.cutShort().isEmpty() && !found.until().goesBack();
    if (isCutShort
        || sources.folders().stream().anyMatch(folder -> found.logs().damage(folder).isPresent())) {
      obstacles.add(
          "A source is damaged, and the last good height is %d. Name other sources with recover, or accept the loss with recover --apply."
              .formatted(kept.height()));
    }
    return obstacles;
  }
}

package io.tallystick.gatling.feed;

import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.transfer.Transfer;
import io.tallystick.gatling.transfer.TransferFlag;
import io.tallystick.gatling.transfer.TransferId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the rows of a file that one user must send: a linked chain, and a hold with its post or
 * void. Users run concurrently, so a post that another user sent could overtake its hold.
 *
 * <p>Methods throw {@link IllegalArgumentException} for rows that cannot be sent.
 */
final class FeedGroups {
  private static final class Group {
    private final List<Transfer> rows = new ArrayList<>();
    private final Set<String> openHolds = new HashSet<>();
  }

  private record Hold(TransferId id, Group group) {}

  private final Set<String> resolved;
  private final Map<String, Hold> open = new HashMap<>();
  private Group current = new Group();

  /**
   * @param resolved the file's ids of the holds that it posts or voids
   */
  FeedGroups(Set<String> resolved) {
    this.resolved = resolved;
  }

  /**
   * Joins the next row with the hold that it posts or voids. Returns that hold's id in this run.
   */
  TransferId resolve(String pendingId) {
    Hold hold = open.remove(pendingId);
    if (hold == null) {
      throw new IllegalArgumentException(
          "a post or void needs the pending_id of an open hold in an earlier row, not '"
              + pendingId
              + "'");
    }
    Group earlier = hold.group();
    earlier.openHolds.remove(pendingId);
    if (!earlier.equals(current)) {
      // The current chain is unfinished, so its rows stay last.
      current.rows.addAll(0, earlier.rows);
      current.openHolds.addAll(earlier.openHolds);
      earlier.openHolds.forEach(id -> open.put(id, new Hold(open.get(id).id(), current)));
    }
    return hold.id();
  }

  /**
   * Adds the next row. Returns its group if the row completes it.
   *
   * @param fileId the row's id in the file; may be empty
   */
  Optional<List<Transfer>> add(String fileId, Transfer row) {
    Group group = current;
    group.rows.add(row);
    if (group.rows.size() > RunSettings.ROWS_MAX) {
      throw new IllegalArgumentException(
          "a chain, with its holds' posts and voids, has at most "
              + RunSettings.ROWS_MAX
              + " rows");
    }
    if (row.has(TransferFlag.PENDING) && resolved.contains(fileId)) {
      if (open.put(fileId, new Hold(row.id(), group)) != null) {
        throw new IllegalArgumentException("another open hold has the id '" + fileId + "'");
      }
      group.openHolds.add(fileId);
    }
    if (row.has(TransferFlag.LINKED)) {
      return Optional.empty();
    }
    current = new Group();
    return group.openHolds.isEmpty() ? Optional.of(group.rows) : Optional.empty();
  }

  /** Checks that the end of the file leaves no group incomplete. */
  void end() {
    if (!current.rows.isEmpty()) {
      throw new IllegalArgumentException("the last row is linked, so its chain never ends");
    }
    for (String id : open.keySet()) {
      throw new IllegalArgumentException("several holds have the id '" + id + "'");
    }
  }
}

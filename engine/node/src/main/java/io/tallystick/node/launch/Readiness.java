package io.tallystick.node.launch;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether a ledger node is ready. Orchestrators stop the next node once this one is ready,
 * so ready means that the group could settle with it in place of any other node. Pure.
 *
 * @param votes whether the members in force here list this replica as a voter
 * @param knowsLeader a voter forgets its leader after an election timeout without a message
 * @param reachesLeader whether it can forward bodies
 * @param refusal why this node refuses bodies while it leads; empty if it accepts them
 * @param lagMs everything that was settled this long ago has been applied here; empty if that has
 *     not been true of any moment since the start
 */
record Readiness(
    boolean leads,
    boolean votes,
    boolean knowsLeader,
    boolean reachesLeader,
    Optional<String> refusal,
    OptionalLong lagMs) {
  /**
   * Long enough for a collection pause or a slow fsync, which must not take a node out of service.
   */
  static final long LAG_MS_MAX = 5_000;

  /** Why the node is not ready; empty if it is. */
  Optional<String> obstacle() {
    if (leads) {
      // A leader accepts bodies only once it has applied the entries of all earlier terms.
      return refusal;
    }
    if (!votes) {
      return Optional.of(
          knowsLeader
              ? "this node has no vote yet: it is copying the history"
              : "this node has no vote, and no leader has admitted it; a new node requires node add");
    }
    if (!knowsLeader) {
      return Optional.of("the leader is unknown");
    }
    if (!reachesLeader) {
      return Optional.of("this node cannot forward requests to the leader");
    }
    if (lagMs.isEmpty()) {
      return Optional.of("this node is catching up with the leader");
    }
    return lagMs.getAsLong() > LAG_MS_MAX
        ? Optional.of("this node is up to " + lagMs.getAsLong() / 1_000 + " s behind the leader")
        : Optional.empty();
  }
}

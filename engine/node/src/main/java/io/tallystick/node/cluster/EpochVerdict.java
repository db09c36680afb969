package io.tallystick.node.cluster;

import io.tallystick.storage.folder.GroupIdentity;
import java.util.Comparator;

/** How another node's history relates to this node's. Pure. */
enum EpochVerdict {
  SAME,
  /** The other node has no history yet. */
  EMPTY,
  OTHER_LEDGER,
  EARLIER,
  LATER,
  /** Another recovery began the same epoch, and this node continues. */
  CONFLICT,
  /** Another recovery began the same epoch, and this node must stop. */
  CONFLICT_LOST;

  /**
   * Both nodes of a conflict compare the same values, so exactly one loses. The one that has run
   * longer wins a tie of voters, since it may have acknowledged transfers.
   */
  private static final Comparator<MemberMessage.IAm> WINNER_FIRST =
      Comparator.<MemberMessage.IAm>comparingInt(node -> -node.view().orElseThrow().voters())
          .thenComparingLong(node -> node.view().orElseThrow().sinceMs())
          .thenComparingInt(MemberMessage.IAm::from);

  /**
   * @param own has a history
   * @param listed number of nodes in this node's list of peers
   */
  static EpochVerdict of(MemberMessage.IAm own, MemberMessage.IAm other, int listed) {
    if (other.identity().isEmpty()) {
      return EMPTY;
    }
    GroupIdentity ours = own.identity().orElseThrow();
    GroupIdentity theirs = other.identity().get();
    if (!theirs.id().equals(ours.id())) {
      return OTHER_LEDGER;
    }
    if (theirs.epoch() != ours.epoch()) {
      return theirs.epoch() < ours.epoch() ? EARLIER : LATER;
    }
    if (!ours.conflictsWith(theirs)) {
      return SAME;
    }
    boolean isMinority = own.view().filter(view -> view.voters() <= listed / 2).isPresent();
    return isMinority && other.view().isPresent() && WINNER_FIRST.compare(other, own) < 0
        ? CONFLICT_LOST
        : CONFLICT;
  }
}

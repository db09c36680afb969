package io.tallystick.cluster.forward;

/** The group's leader, as far as this node knows. Called for every body, so it must not block. */
@FunctionalInterface
public interface LeaderView {
  /** The newest known leader; null if unknown. */
  Leader leader();

  /** Whether bodies reach a node and its responses come back, as far as this node knows. */
  default boolean reaches(int node) {
    return true;
  }

  /**
   * The leader of a term.
   *
   * @param node its node's number
   * @param here whether that is this node
   * @param history identifies the group's random id and epoch, so that a node of another history
   *     refuses the message
   */
  record Leader(int node, long term, boolean here, long history) {}
}

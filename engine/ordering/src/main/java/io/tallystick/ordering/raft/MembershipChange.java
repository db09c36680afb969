package io.tallystick.ordering.raft;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;

/** A single step from one membership to the next. New members start as learners. */
public record MembershipChange(Step step, ReplicaId replica) {
  public enum Step {
    /** A replica joins: it receives the log but has no vote. */
    ADD_LEARNER,
    /** An almost complete learner gets a vote. */
    PROMOTE,
    /** A voter or learner leaves. */
    REMOVE
  }

  /**
   * The members after the change.
   *
   * @param lag number of committed entries that the replica may lack
   * @throws TallystickException UNPROCESSABLE if the change is not possible
   */
  Membership apply(Membership now, long lag, int promotionLagMax) {
    boolean possible =
        switch (step) {
          case ADD_LEARNER ->
              now.learners().size() < Membership.MEMBERS_MAX
                  && now.all().stream().noneMatch(member -> member.node() == replica.node());
          case PROMOTE ->
              now.learners().contains(replica)
                  && now.voters().size() < Membership.MEMBERS_MAX
                  && lag <= promotionLagMax;
          case REMOVE ->
              now.contains(replica) && !(now.isVoter(replica) && now.voters().size() == 1);
        };
    if (!possible) {
      throw OrderingError.MEMBERSHIP_NOT_POSSIBLE.error(
          step + " " + replica + " is not possible in " + now);
    }
    return switch (step) {
      case ADD_LEARNER -> now.withLearner(replica);
      case PROMOTE -> now.withPromoted(replica);
      case REMOVE -> now.without(replica);
    };
  }
}

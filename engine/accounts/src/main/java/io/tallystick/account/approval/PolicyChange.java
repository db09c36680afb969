package io.tallystick.account.approval;

import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.participant.MemberDirectory.Holder;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import java.util.Optional;

/**
 * Decides which approvals a new policy requires, such that a mistyped or lost key does not lock an
 * account forever. Pure.
 */
public final class PolicyChange {
  private PolicyChange() {}

  /**
   * Checks the approvers added by a proposal; those of the current policy may stay even if their
   * keys have ended.
   *
   * @param present approvers of the current policy
   * @throws TallystickException INVALID ({@code policy_invalid}) with a key that cannot approve
   */
  public static void requireAble(Policy proposed, ApproverKeys present) {
    for (Id key : proposed.approvers()) {
      if (!present.approvers().contains(key) && !present.may(key)) {
        throw ProtocolError.POLICY_INVALID.field(
            "approvers",
            KeyIds.text(key),
            TallystickException.NO_ROW,
            "each approver must be the id of a key that can currently approve; this one is"
                + " unknown, has expired, or lacks the role approve");
      }
    }
    if (proposed.distinctParticipants()) {
      requireEnoughParticipants(proposed, present);
    }
  }

  private static void requireEnoughParticipants(Policy proposed, ApproverKeys present) {
    int participants =
        new ApproverKeys(
                proposed.approvers(), present.members(), present.now(), true, proposed.keyNames())
            .votesLeftWithout(Id.ZERO);
    int needed = Math.max(proposed.approvals(), proposed.changeApprovals());
    if (participants < needed) {
      throw ProtocolError.POLICY_INVALID.field(
          "distinct_participants",
          "true",
          TallystickException.NO_ROW,
          needed
              + " approvals require approvers of as many participants, but these belong to "
              + participants);
    }
  }

  /**
   * The proposer of a fully approved change, if the key may still set policies; otherwise empty.
   * Does not check whether it may do so for this account.
   */
  public static Optional<Submitter> proposer(Approval change, ApproverKeys keys) {
    if (change.maker().equals(Id.ZERO)) {
      // As for transfers, a key is always required once an operator has one.
      return keys.members().anyOperatorKey() ? Optional.empty() : Optional.of(Submitter.NOBODY);
    }
    return keys.members()
        .key(change.maker())
        .filter(holder -> holder.key().valid(keys.now()))
        .map(Holder::submitter)
        .filter(proposer -> proposer.may(Roles.ADMIN));
  }

  /**
   * Checks who replaces a policy that the journal lacks, because it is in another journal or newer
   * than the restored backup.
   *
   * @param known the version known to the ledger
   * @param kept the newest version in the journal; 0 for none
   * @throws TallystickException UNPROCESSABLE ({@code policy_lost}) unless it is an operator
   */
  public static void requireOperator(Id maker, ApproverKeys keys, long known, long kept) {
    if (!keys.isOperator(maker)) {
      throw AccountError.POLICY_LOST.error(
          "The account has version "
              + known
              + " of its policy, but the newest version in the journal of policies is "
              + kept
              + ": an operator must set the policy");
    }
  }

  /**
   * Number of approvals that a change requires. If too few approvers have valid keys, a proposal by
   * an operator requires all remaining ones.
   *
   * @param maker the proposing key; {@link Id#ZERO} if requests are not signed
   * @throws TallystickException UNPROCESSABLE ({@code approvers_gone}) if only an operator can
   *     change the policy
   */
  public static int approvals(Policy present, ApproverKeys approvers, Id maker) {
    int asked = present.changeApprovals();
    int left = approvers.votesLeftWithout(Id.ZERO);
    if (left >= asked) {
      return asked;
    }
    if (!approvers.isOperator(maker)) {
      throw AccountError.APPROVERS_GONE.error(
          "The policy requires "
              + asked
              + " approval(s) for a change, but only "
              + left
              + " approver(s) have a valid key. An operator must set the policy.");
    }
    return approvers.votesLeftWithout(maker);
  }
}

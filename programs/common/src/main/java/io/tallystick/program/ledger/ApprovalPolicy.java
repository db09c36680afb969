package io.tallystick.program.ledger;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the policy of {@link Ops#CONTROL} that decides whether a second person can be
 * skipped. A policy without approvers is a deliberate choice, and has no flaw.
 *
 * @param approvalsAbove debits up to this amount require no approval; every step debits 1
 * @param keyNames labels of keys, by their id
 */
public record ApprovalPolicy(
    boolean hasApprovers,
    int approvals,
    long approvalsAbove,
    int changeApprovals,
    Map<String, String> keyNames) {
  /** Also stands for a missing policy, under which the ledger refuses every step. */
  public static final ApprovalPolicy NO_APPROVERS = new ApprovalPolicy(false, 0, 0, 0, Map.of());

  private static final String REMEDY =
      ". Correct it with ./tallystick policy set control --approvers NAME=KEY,NAME=KEY";

  /**
   * A way round the approvers.
   *
   * @param code of the alarm
   * @param text the cause and the remedy
   */
  public record Flaw(String code, String text) {}

  /** The worst flaw. */
  public Optional<Flaw> flaw() {
    if (hasApprovers && (approvals == 0 || approvalsAbove > 0)) {
      String cause =
          approvals == 0
              ? "approvals is 0"
              : "approvals_above is "
                  + approvalsAbove
                  + ", and a step debits control by 1 whatever its amount";
      return Optional.of(
          new Flaw(
              ProgramError.CONTROL_POLICY_UNSAFE.code(),
              "the policy of control has approvers, but would let a step pass without them: "
                  + cause
                  + REMEDY));
    }
    if (hasApprovers && changeApprovals == 0) {
      return Optional.of(
          new Flaw(
              ProgramError.CONTROL_POLICY_UNPROTECTED.code(),
              "one person can change the policy of control, and so switch approvals off: change_approvals is 0"
                  + REMEDY));
    }
    return Optional.empty();
  }

  /**
   * Checks that a step would wait for the approvers, if there are any.
   *
   * @throws TallystickException {@code control_policy_unsafe} (UNPROCESSABLE)
   */
  public void requireEffective() {
    Optional<Flaw> unsafe =
        flaw().filter(one -> one.code().equals(ProgramError.CONTROL_POLICY_UNSAFE.code()));
    if (unsafe.isPresent()) {
      throw ProgramError.CONTROL_POLICY_UNSAFE.error(unsafe.get().text());
    }
  }
}

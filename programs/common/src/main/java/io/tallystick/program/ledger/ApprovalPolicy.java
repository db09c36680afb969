package io.tallystick.program.ledger;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The part of the policy of {@link Ops#CONTROL} that decides whether a second person can be
 * skipped, or cannot approve. A policy without approvers is a deliberate choice, and has no flaw.
 *
 * @param approvalsAbove debits up to this amount require no approval; every step debits 1
 * @param keyNames labels of keys, by their id
 * @param retiredApprovers ids of listed keys that expired, or were revoked or replaced
 */
public record ApprovalPolicy(
    boolean hasApprovers,
    int approvals,
    long approvalsAbove,
    int changeApprovals,
    Map<String, String> keyNames,
    List<String> retiredApprovers) {
  /** Also stands for a missing policy, under which the ledger refuses every step. */
  public static final ApprovalPolicy NO_APPROVERS =
      new ApprovalPolicy(false, 0, 0, 0, Map.of(), List.of());

  private static final String UNSAFE = "The approval policy is unsafe";
  private static final String REMEDY =
      ". Correct it with ./tallystick policy set control --approvers NAME=KEY,NAME=KEY";

  /**
   * A way round the approvers, or an obstacle to them.
   *
   * @param code of the alarm
   * @param title of the task
   * @param text the cause and the remedy
   */
  public record Flaw(String code, String title, String text) {}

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
              UNSAFE,
              "the policy of control has approvers, but would let a step pass without them: "
                  + cause
                  + REMEDY));
    }
    if (!retiredApprovers.isEmpty()) {
      return Optional.of(retiredKeys());
    }
    if (hasApprovers && changeApprovals == 0) {
      return Optional.of(
          new Flaw(
              ProgramError.CONTROL_POLICY_UNPROTECTED.code(),
              UNSAFE,
              "one person can change the policy of control, and so switch approvals off: change_approvals is 0"
                  + REMEDY));
    }
    return Optional.empty();
  }

  private Flaw retiredKeys() {
    String names =
        retiredApprovers.stream()
            .map(key -> keyNames.getOrDefault(key, key))
            .collect(Collectors.joining(", "));
    return new Flaw(
        ProgramError.CONTROL_POLICY_OUTDATED.code(),
        "The approval policy lists an old key",
        "the policy of control lists keys that were rotated or revoked, or have expired: "
            + names
            + ". A new key cannot approve until the policy lists it"
            + REMEDY
            + ". If too few approvers remain to approve that change, an operator runs it for @PARTICIPANT/control");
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

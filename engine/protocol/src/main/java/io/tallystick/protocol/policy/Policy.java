package io.tallystick.protocol.policy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.util.Comparator;
import java.util.List;

/**
 * Limits and approvers for debits of a guarded account. Lists are sorted and without duplicates, so
 * equal policies have equal bytes.
 *
 * @param frozen whether all debits are refused
 * @param transferMax maximum amount of one transfer, in minor units, or {@link #NO_LIMIT}
 * @param windows limits over rolling windows, which all apply; at most {@link #WINDOWS_MAX}
 * @param counterparties accounts that may be credited; empty for any; at most {@link
 *     #COUNTERPARTIES_MAX}
 * @param approvers ids of the approvers' keys; at most {@link #APPROVERS_MAX}
 * @param approvals number of approvals that a transfer requires; 0 for none
 * @param approvalsAbove transfers up to this amount require none, unless they close an account or
 *     end an escrow
 * @param approvalSeconds how long a transfer or policy change waits for approvals
 * @param changeApprovals number of approvals that a policy change requires, not counting the
 *     proposer's own key; 0 for none
 * @param distinctParticipants whether approvals count once per participant instead of once per
 *     person. Requires format 4
 */
public record Policy(
    boolean frozen,
    long transferMax,
    List<WindowLimit> windows,
    List<Id> counterparties,
    List<Id> approvers,
    int approvals,
    long approvalsAbove,
    long approvalSeconds,
    int changeApprovals,
    boolean distinctParticipants) {
  /** Value for no limit. */
  public static final long NO_LIMIT = Long.MAX_VALUE;

  public static final int WINDOWS_MAX = 8;

  public static final int COUNTERPARTIES_MAX = 1_000;

  public static final int APPROVERS_MAX = 16;

  /** Maximum time for approvals: 30 days. */
  public static final long APPROVAL_SECONDS_MAX = 30L * 86_400;

  /** Default time for approvals: one day. */
  public static final long APPROVAL_SECONDS_DEFAULT = 86_400;

  private static final Comparator<Id> BY_NUMBER =
      Comparator.comparing(Id::high, Long::compareUnsigned)
          .thenComparing(Id::low, Long::compareUnsigned);

  /** Allows the account's owner all debits. */
  public static final Policy OPEN =
      new Policy(
          false, NO_LIMIT, List.of(), List.of(), List.of(), 0, 0, APPROVAL_SECONDS_DEFAULT, 0);

  /**
   * Sorts the lists and checks all values.
   *
   * @throws io.tallystick.base.TallystickException {@code policy_invalid} (INVALID), with the field
   */
  public Policy {
    inRange(transferMax, 0, NO_LIMIT, "transfer_max");
    windows =
        windows.stream()
            .distinct()
            .sorted(
                Comparator.comparingLong(WindowLimit::seconds)
                    .thenComparingLong(WindowLimit::amountMax)
                    .thenComparingLong(WindowLimit::countMax))
            .toList();
    counterparties = counterparties.stream().distinct().sorted(BY_NUMBER).toList();
    approvers = approvers.stream().distinct().sorted(BY_NUMBER).toList();
    inRange(windows.size(), 0, WINDOWS_MAX, "windows");
    inRange(counterparties.size(), 0, COUNTERPARTIES_MAX, "counterparties");
    inRange(approvers.size(), 0, APPROVERS_MAX, "approvers");
    atMostApprovers(approvals, approvers.size(), "approvals");
    inRange(approvalsAbove, 0, NO_LIMIT, "approvals_above");
    inRange(approvalSeconds, 1, APPROVAL_SECONDS_MAX, "approval_seconds");
    atMostApprovers(changeApprovals, approvers.size(), "change_approvals");
  }

  /** A policy whose approvals count once per person. */
  public Policy(
      boolean frozen,
      long transferMax,
      List<WindowLimit> windows,
      List<Id> counterparties,
      List<Id> approvers,
      int approvals,
      long approvalsAbove,
      long approvalSeconds,
      int changeApprovals) {
    this(
        frozen,
        transferMax,
        windows,
        counterparties,
        approvers,
        approvals,
        approvalsAbove,
        approvalSeconds,
        changeApprovals,
        false);
  }

  /** The longest window in ns; 0 without windows. */
  public long longestWindowNanos() {
    return windows.stream().mapToLong(WindowLimit::nanos).max().orElse(0);
  }

  /** Number of approvals that a debit requires. */
  public int approvalsFor(Debit debit) {
    return debit.closes() || debit.decides() || debit.amount() > approvalsAbove ? approvals : 0;
  }

  private static void atMostApprovers(int value, int approvers, String field) {
    if (value < 0 || value > approvers) {
      throw invalid(value, field, "from 0 to the number of approvers, which is " + approvers);
    }
  }

  static void inRange(long value, long least, long most, String field) {
    if (value < least || value > most) {
      throw invalid(value, field, "from " + least + " to " + most);
    }
  }

  private static TallystickException invalid(long value, String field, String rule) {
    return TallystickException.field(
        ErrorKind.INVALID,
        "policy_invalid",
        field,
        Long.toString(value),
        TallystickException.NO_ROW,
        rule);
  }
}

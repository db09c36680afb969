package io.tallystick.account.policy;

import io.tallystick.account.policy.Verdict.Allowed;
import io.tallystick.account.policy.Verdict.Refused;
import io.tallystick.account.policy.Verdict.Waits;
import io.tallystick.protocol.policy.Debit;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;

/** Checks debits against a policy, and reports the first violated rule. */
public final class PolicyRules {
  private PolicyRules() {}

  /**
   * @param approved number of approvals
   * @param now see {@link WindowUse#within}
   */
  public static Verdict judge(Policy policy, Debit debit, int approved, WindowUse use, long now) {
    long amount = debit.amount();
    if (policy.frozen()) {
      return new Refused("frozen", "The account is frozen.");
    }
    if (!policy.counterparties().isEmpty() && !policy.counterparties().contains(debit.credited())) {
      return new Refused(
          "counterparty", "The credited account is not one of the permitted counterparties.");
    }
    if (amount < 0 || amount > policy.transferMax()) {
      return new Refused(
          "transfer_max",
          "A single transfer can be at most "
              + policy.transferMax()
              + " minor units, whether or not it is balancing.");
    }
    for (WindowLimit window : policy.windows()) {
      Refused refused = window(window, amount, use, now);
      if (refused != null) {
        return refused;
      }
    }
    int needed = policy.approvalsFor(debit);
    return approved < needed ? new Waits(needed) : new Allowed();
  }

  private static Refused window(WindowLimit window, long amount, WindowUse use, long now) {
    WindowUse.Debits used = use.within(window, now);
    if (window.amountMax() != Policy.NO_LIMIT
        && WindowUse.sum(used.amount(), amount) > window.amountMax()) {
      return new Refused(
          "window_amount",
          "The limit is "
              + window.amountMax()
              + " minor units within "
              + window.seconds()
              + " s, of which "
              + used.amount()
              + " are used or granted.");
    }
    if (window.countMax() != Policy.NO_LIMIT && used.count() >= window.countMax()) {
      return new Refused(
          "window_count",
          "The limit is "
              + window.countMax()
              + " debits within "
              + window.seconds()
              + " s, of which "
              + used.count()
              + " are used or granted.");
    }
    return null;
  }
}

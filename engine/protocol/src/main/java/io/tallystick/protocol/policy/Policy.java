package io.tallystick.protocol.policy;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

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
 * @param keyNames labels for those who request and approve, by the id of their key; at most {@link
 *     #KEY_NAMES_MAX}. No rule depends on them. Requires format 6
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
    boolean distinctParticipants,
    Map<Id, String> keyNames) {
  /** Value for no limit. */
  public static final long NO_LIMIT = Long.MAX_VALUE;

  public static final int WINDOWS_MAX = 8;

  public static final int COUNTERPARTIES_MAX = 1_000;

  public static final int APPROVERS_MAX = 16;

  public static final int KEY_NAMES_MAX = 64;

  /** Names go into notes, whose formats give other punctuation a meaning. */
  private static final Pattern KEY_NAME = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\p{Nd} .'-]{0,39}");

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
          false,
          NO_LIMIT,
          List.of(),
          List.of(),
          List.of(),
          0,
          0,
          APPROVAL_SECONDS_DEFAULT,
          0,
          false,
          Map.of());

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
    inRange(keyNames.size(), 0, KEY_NAMES_MAX, "key_names");
    keyNames.values().forEach(Policy::requireName);
    Map<Id, String> sorted = new TreeMap<>(BY_NUMBER);
    sorted.putAll(keyNames);
    keyNames = Collections.unmodifiableMap(sorted);
  }

  /** The longest window in ns; 0 without windows. */
  public long longestWindowNanos() {
    return windows.stream().mapToLong(WindowLimit::nanos).max().orElse(0);
  }

  /** Number of approvals that a debit requires. */
  public int approvalsFor(Debit debit) {
    return debit.closes() || debit.decides() || debit.amount() > approvalsAbove ? approvals : 0;
  }

  private static void requireName(String name) {
    if (!KEY_NAME.matcher(name).matches()) {
      throw invalid(
          name,
          "key_names",
          "up to 40 letters, digits, spaces, full stops, apostrophes and hyphens, starting with a letter");
    }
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

  private static TallystickException invalid(Object value, String field, String rule) {
    return ProtocolError.POLICY_INVALID.field(field, value.toString(), rule);
  }
}

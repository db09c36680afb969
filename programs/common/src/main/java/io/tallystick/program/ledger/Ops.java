package io.tallystick.program.ledger;

import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Transfers that move no money: they mark a point in time, store a text, or request an approval.
 */
public final class Ops {
  /** Name of their ledger. */
  public static final String LEDGER = "OPS";

  /** Number of the ledger; its scale is 0. */
  public static final int NUMBER = 20001;

  /** Guarded account: its debits wait for a second person's approval. */
  public static final String CONTROL = "control";

  /** The result of a debit of {@link #CONTROL} if the account has no policy. */
  public static final TransferResult NO_POLICY = TransferResult.AUTHORISATION_REQUIRED;

  /**
   * The one explanation of a debit of {@link #CONTROL} without a policy. Released commands report
   * it under four codes: {@code approvers_unknown}, {@code authorisation_required}, {@code
   * control_without_policy} and {@code transfer_refused}.
   */
  public static final String POLICY_MISSING =
      "no approval policy is set for the account control. If no approval is required, run"
          + " ./tallystick policy set control --no-approvals; otherwise name the approvers with"
          + " --approvers NAME=KEY,NAME=KEY. Then repeat this command. If it had a policy, set that one again: see"
          + " docs/operate/recovery.md#policies-of-guarded-accounts";

  private Ops() {}

  /** A transfer of 0 between two accounts of {@link #LEDGER}. */
  public static Movement none(String debit, String credit) {
    return new Movement(debit, credit, 0, LEDGER);
  }

  /** The debit of {@link #CONTROL}, which makes a chain wait for approval. */
  public static Movement approval(String credit) {
    return new Movement(CONTROL, credit, 1, LEDGER);
  }

  /** Whether a row is an {@link #approval}. An operator names the account with its owner. */
  public static boolean isApproval(Posting row) {
    Movement moved = row.movement();
    return moved.ledger().equals(LEDGER)
        && moved.amount() > 0
        && !row.phase().endsHold()
        && (moved.debit().equals(CONTROL) || moved.debit().endsWith('/' + CONTROL));
  }

  /** Links the rows, so that all of them settle or none. */
  public static List<Posting> chain(List<Posting> rows) {
    List<Posting> chain = new ArrayList<>(rows.size());
    for (int at = 0; at < rows.size(); at++) {
      chain.add(at < rows.size() - 1 ? rows.get(at).withLink() : rows.get(at));
    }
    return chain;
  }
}

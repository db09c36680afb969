package io.tallystick.toolkit.split;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.client.UserData;
import io.tallystick.toolkit.account.TechnicalAccount;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Refusals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Pays a split, or continues one. It keeps no state, so runs may overlap or crash at any point.
 *
 * <p>A split is either one chain from the payer to the payees, or staged: one transfer funds the
 * account {@code split:ID}, from which {@link StagedPayments} pays each part. Invariants:
 *
 * <ol>
 *   <li>A row moves to its next id only after a refusal has used up the previous one. So each row
 *       settles at most once.
 *   <li>The funding and the first payment of the chain are both row 1. So the payer is debited
 *       once, and the settled row 1 determines the form and the shares for all later runs.
 * </ol>
 */
public final class Split {
  /** The most linked rows that can debit a guarded account. */
  private static final int GUARDED_ROWS_MAX = 256;

  /** Refusals that concern one payee; the other payees can be paid regardless. */
  private static final Set<String> PAYEE_REFUSALS =
      Set.of(
          "credit_account_not_found",
          "credit_account_already_closed",
          RowResult.CREDIT_ACCOUNT_RESTRICTED,
          "accounts_must_have_the_same_ledger",
          "accounts_must_be_different",
          "exceeds_debits",
          "overflows_credits",
          "overflows_credits_posted");

  private final SplitLedger ledger;
  private final SplitPlan plan;
  private final IntConsumer progress;

  /** The current attempt of each row of the chain, from row 1. */
  private final int[] attempts;

  private boolean stages;

  /**
   * @param progress receives the number of parts done, after each list of a staged split
   */
  public Split(SplitLedger ledger, SplitPlan plan, IntConsumer progress) {
    this.ledger = ledger;
    this.plan = plan;
    this.progress = progress;
    this.attempts = new int[Math.min(plan.parts().size(), LedgerClient.ROWS_MAX)];
    Arrays.fill(attempts, 1);
  }

  /**
   * Pays all parts that have been neither paid nor returned.
   *
   * @param staged whether to stage a new split even if one chain would do
   * @throws TallystickException UNPROCESSABLE: {@code split_differs}, or the ledger's refusal of
   *     the payer. Nothing has moved then
   */
  public SplitOutcome pay(boolean staged) {
    int rowsMax = ledger.isGuarded(plan.debit()) ? GUARDED_ROWS_MAX : LedgerClient.ROWS_MAX;
    stages = staged || plan.parts().size() > rowsMax;
    boolean taken = false;
    while (true) {
      Optional<Transfer> first = firstRow();
      if (first.isPresent()) {
        return finish(first.get(), /* returns= */ false);
      }
      if (taken) {
        // Not by a run of this split, since row 1 is still free.
        throw differs();
      }
      Submission answer = ledger.submitChain(nextRequest());
      if (answer.waiting().isPresent()) {
        return new SplitOutcome(stages, answer.waiting().get().id(), List.of());
      }
      RowResult result = ChainResult.of(answer.rows()).result();
      taken = result.isSettled() || result.isTakenOtherwise();
      if (!stages && PAYEE_REFUSALS.contains(result.result())) {
        stages = true;
      } else if (!taken && !result.result().equals(RowResult.ID_ALREADY_FAILED)) {
        throw refused("The split was refused, and nothing was paid: ", result);
      }
    }
  }

  /**
   * Gives all unpaid parts back to the payer; no later run pays them.
   *
   * @throws TallystickException UNPROCESSABLE: {@code split_differs}, {@code split_not_booked}
   */
  public SplitOutcome giveBack() {
    Transfer first =
        firstRow()
            .orElseThrow(
                () ->
                    ToolkitError.SPLIT_NOT_BOOKED.error(
                        "Split "
                            + plan.id()
                            + " has moved no money, so nothing can be returned. A request that waits for approvals can still settle."));
    return finish(first, /* returns= */ true);
  }

  /** Row 1, if it has settled. */
  private Optional<Transfer> firstRow() {
    while (true) {
      Optional<SettledTransfer> found = ledger.transfer(plan.rowId(1, attempts[0]));
      if (found.isEmpty() || found.get().isCreated()) {
        return found.map(SettledTransfer::transfer);
      }
      skip(0, found.get().result());
    }
  }

  private List<Transfer> nextRequest() {
    if (!stages) {
      skipUsedIds();
    }
    return stages ? List.of(funding()) : chain();
  }

  /** Done in advance: a guarded chain would report a used-up id only after its approvals. */
  private void skipUsedIds() {
    List<Integer> open = IntStream.range(0, attempts.length).boxed().toList();
    while (!open.isEmpty()) {
      List<String> refusals = ledger.refusals(open.stream().map(this::chainId).toList());
      List<Integer> again = new ArrayList<>();
      for (int at = 0; at < open.size(); at++) {
        if (!refusals.get(at).isEmpty()) {
          skip(open.get(at), refusals.get(at));
          again.add(open.get(at));
        }
      }
      open = again;
    }
  }

  private void skip(int part, String refusal) {
    attempts[part]++;
    stages |= PAYEE_REFUSALS.contains(refusal);
  }

  private String chainId(int part) {
    return plan.rowId(part + 1, attempts[part]);
  }

  private List<Transfer> chain() {
    List<Transfer> rows = new ArrayList<>();
    for (SplitPlan.Part part : plan.parts()) {
      Transfer.Builder row =
          plan.row(chainId(rows.size()), plan.debit(), part.account(), part.amount());
      rows.add((rows.size() + 1 < plan.parts().size() ? row.linked() : row).build());
    }
    return rows;
  }

  /**
   * Opens the staging account. The funding is the only row with a {@code user_data_64}: the number
   * of parts.
   */
  private Transfer funding() {
    NewAccount staging =
        TechnicalAccount.of(
            plan.stagingAccount(), Long.toString(plan.ledger().unsignedNumber()), plan.code());
    RowResult opened = ledger.open(staging);
    // An earlier run with another code may have opened it and then moved nothing.
    if (!opened.isSettled() && !opened.result().equals("exists_with_different_code")) {
      throw refused(
          "Nothing was paid: the split requires the account "
              + plan.stagingAccount()
              + ", which was refused: ",
          opened);
    }
    return plan.row(chainId(0), plan.debit(), plan.stagingAccount(), plan.total())
        .userData(new UserData(plan.digest(), plan.parts().size(), 0))
        .build();
  }

  private SplitOutcome finish(Transfer first, boolean returns) {
    if (!first.userData().data128().equals(plan.digest())) {
      throw differs();
    }
    if (first.userData().data64() != 0) {
      return new SplitOutcome(true, "", new StagedPayments(ledger, plan, returns).run(progress));
    }
    skipUsedIds();
    List<SplitOutcome.Payment> paid = new ArrayList<>();
    for (SplitPlan.Part part : plan.parts()) {
      paid.add(new SplitOutcome.Payment(part, chainId(paid.size()), SplitOutcome.State.PAID, ""));
    }
    return new SplitOutcome(false, "", paid);
  }

  private TallystickException differs() {
    return ToolkitError.SPLIT_DIFFERS.error(
        "The id "
            + plan.id()
            + " is in use with another payer, amount, code or other shares. Repeat the original command to continue that split, or choose another id.");
  }

  private static TallystickException refused(String text, RowResult result) {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        result.result(),
        text + result.result() + ". " + Refusals.words(result.result()));
  }
}

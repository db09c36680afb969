package io.tallystick.toolkit.split;

import io.tallystick.client.Attempts;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Pays or returns the parts of a funded split, each by its own transfer from {@code split:ID}.
 *
 * <p>The payment of a part and its return have the same id, so the ledger accepts only one of them,
 * whichever run comes first. Part N is row N, except that the first part is row 0: row 1 is the
 * funding.
 */
final class StagedPayments {
  /** The result of a payment after its return, and of a return after its payment. */
  private static final String WENT_THE_OTHER_WAY = "exists_with_different_credit_account_id";

  private final SplitLedger ledger;
  private final SplitPlan plan;
  private final boolean returns;

  StagedPayments(SplitLedger ledger, SplitPlan plan, boolean returns) {
    this.ledger = ledger;
    this.plan = plan;
    this.returns = returns;
  }

  /** Makes one new attempt for each open part. */
  List<SplitOutcome.Payment> run(IntConsumer progress) {
    SplitOutcome.Payment[] payments = new SplitOutcome.Payment[plan.parts().size()];
    for (int from = 0; from < payments.length; from += LedgerClient.ROWS_MAX) {
      int to = Math.min(payments.length, from + LedgerClient.ROWS_MAX);
      // The ids of a split count their attempts from 1.
      Attempts.inRounds(
          IntStream.range(from, to).boxed().toList(),
          (open, attempt) -> submit(open, attempt + 1, payments));
      progress.accept(to);
    }
    return List.of(payments);
  }

  /** Fills in the payments; returns the parts whose id for this attempt was used up before. */
  private List<Integer> submit(List<Integer> parts, int attempt, SplitOutcome.Payment[] payments) {
    List<Transfer> rows = parts.stream().map(part -> row(part, attempt)).toList();
    List<RowResult> results = ledger.submitList(rows);
    List<Integer> again = new ArrayList<>();
    for (int at = 0; at < parts.size(); at++) {
      int part = parts.get(at);
      if (results.get(at).result().equals(RowResult.ID_ALREADY_FAILED)) {
        again.add(part);
      } else {
        payments[part] = payment(plan.parts().get(part), rows.get(at).id().text(), results.get(at));
      }
    }
    return again;
  }

  private Transfer row(int index, int attempt) {
    SplitPlan.Part part = plan.parts().get(index);
    String id = plan.rowId(index == 0 ? 0 : index + 1, attempt);
    return plan.row(
            id, plan.stagingAccount(), returns ? plan.debit() : part.account(), part.amount())
        .build();
  }

  private SplitOutcome.Payment payment(SplitPlan.Part part, String id, RowResult result) {
    if (!result.isSettled() && !result.result().equals(WENT_THE_OTHER_WAY)) {
      return new SplitOutcome.Payment(part, id, SplitOutcome.State.REFUSED, result.result());
    }
    boolean returned = result.isSettled() == returns && !part.account().equals(plan.debit());
    return new SplitOutcome.Payment(
        part, id, returned ? SplitOutcome.State.RETURNED : SplitOutcome.State.PAID, "");
  }
}

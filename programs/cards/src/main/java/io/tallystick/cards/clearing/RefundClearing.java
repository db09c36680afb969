package io.tallystick.cards.clearing;

import io.tallystick.cards.presentment.Decision;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.refund.RefundRules;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Clears one pass of a file. Refunds and reversals that {@link RefundRules} concern wait until the
 * records around them have cleared, since those decide what the acquirer may refund. All other
 * records pass straight through.
 */
final class RefundClearing {
  /** Bounds the results that wait for a refund before them. */
  private static final int WAITING_MAX = 2 * Ledger.ROWS_MAX;

  private final RefundRules rules;
  private final RefundSender sender;
  private final OrderedResults results;
  private final ChainSender chains;
  private final CardClearing others;
  private final List<RecordTransfers> refunds = new ArrayList<>();
  private int waiting;

  /**
   * @param chains passes its results to {@code results}
   * @param others passes its decisions to {@code chains}
   */
  RefundClearing(
      RefundRules rules,
      RefundSender sender,
      OrderedResults results,
      ChainSender chains,
      CardClearing others) {
    this.rules = rules;
    this.sender = sender;
    this.results = results;
    this.chains = chains;
    this.others = others;
  }

  void add(Decision decision) throws IOException {
    if (decision.isAccepted() && rules.concern(decision.chain().presentment())) {
      results.hold();
      refunds.add(decision.chain());
    } else {
      others.add(decision);
    }
    if (!refunds.isEmpty()
        && (++waiting == WAITING_MAX || refunds.size() == RefundSender.TOGETHER_MAX)) {
      finish();
    }
  }

  /** Clears all that was added, and passes on the results. */
  void finish() throws IOException {
    others.finish();
    if (!refunds.isEmpty()) {
      sender.send(refunds, chains);
      chains.finish();
      results.release();
      refunds.clear();
      waiting = 0;
    }
  }
}

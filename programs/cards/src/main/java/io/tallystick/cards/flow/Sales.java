package io.tallystick.cards.flow;

import io.tallystick.cards.clearing.Original;
import io.tallystick.cards.clearing.RecordTransfers;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeChains;
import io.tallystick.cards.dispute.Sale;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the disputes of a sale by their ids, without a search. Thread-safe. */
final class Sales {
  private final Ledger ledger;

  Sales(Ledger ledger) {
    this.ledger = ledger;
  }

  /** A cleared record with its steps, or with its reversal. */
  Sale read(String arn, Original original) {
    Ids ids = new Ids();
    for (int attempt = 0; ; attempt++) {
      List<CaseState> steps = steps(arn);
      if (!steps.isEmpty()) {
        return new Sale(original, steps, false, 0);
      }
      Id first = RecordTransfers.reversalId(arn, attempt, 0, ids);
      Optional<Settled> taken = ledger.find(first);
      if (taken.isPresent() && taken.get().code() == Code.DISPUTE_MARK) {
        // The first step has just been booked.
        return new Sale(original, steps(arn), false, 0);
      }
      if (taken.isPresent()
          || !(ledger.isRefused(first)
              || ledger.isRefused(RecordTransfers.reversalId(arn, attempt, 1, ids)))) {
        return new Sale(original, List.of(), taken.isPresent(), attempt);
      }
    }
  }

  private List<CaseState> steps(String arn) {
    DisputeChains chains = new DisputeChains();
    List<CaseState> steps = new ArrayList<>();
    while (true) {
      Optional<Settled> next = ledger.find(chains.stepId(arn, steps.size() + 1));
      if (next.isEmpty()) {
        return steps;
      }
      steps.add(CaseState.of(next.get()));
    }
  }
}

package io.tallystick.cards.clearing.dispute;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the disputes of sales by their ids, without a search. Not thread-safe. */
public final class Sales {
  private final Ledger ledger;

  private final DisputeChains chains = new DisputeChains();

  public Sales(Ledger ledger) {
    this.ledger = ledger;
  }

  /** By ARN, each cleared record with its steps, or with its reversal. */
  public Map<String, Sale> read(Map<String, Original> originals) {
    Map<String, List<CaseState>> steps = steps(originals.keySet());
    // A sale is either reversed or disputed, but a refund can have steps only after its reversal.
    List<String> mayBeReversed =
        originals.keySet().stream()
            .filter(arn -> !steps.containsKey(arn) || !originals.get(arn).kind().isDebit())
            .toList();
    Map<String, Originals.Slot> reversals = new Originals(ledger).slots(mayBeReversed, true);
    List<String> justDisputed =
        mayBeReversed.stream().filter(arn -> reversals.get(arn).isDisputed()).toList();
    steps.putAll(steps(justDisputed));
    Checks.that(steps.keySet().containsAll(justDisputed), "a mark settles with the first step");
    Map<String, Sale> sales = new HashMap<>();
    originals.forEach(
        (arn, original) -> {
          Originals.Slot reversal =
              reversals.getOrDefault(arn, new Originals.Slot(0, Optional.empty(), true));
          Original charge =
              original.kind().isDebit() ? original : reversal.cleared().orElse(original);
          sales.put(
              arn,
              new Sale(
                  original,
                  steps.getOrDefault(arn, List.of()),
                  reversal.cleared().isPresent(),
                  charge,
                  reversal.attempt()));
        });
    return sales;
  }

  /** By ARN, for those that have any. Each request reads the next step of all of the records. */
  public Map<String, List<CaseState>> steps(Collection<String> arns) {
    Map<String, List<CaseState>> steps = new HashMap<>();
    Collection<String> open = arns;
    for (int next = 1; !open.isEmpty(); next++) {
      int number = next;
      Map<String, Settled> found = Lookups.settled(ledger, open, arn -> chains.stepId(arn, number));
      found.forEach(
          (arn, step) ->
              steps.computeIfAbsent(arn, any -> new ArrayList<>()).add(CaseState.of(step)));
      open = found.keySet();
    }
    return steps;
  }
}

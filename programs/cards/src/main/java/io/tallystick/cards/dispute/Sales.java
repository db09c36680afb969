package io.tallystick.cards.dispute;

import io.tallystick.base.Checks;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.presentment.Originals;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.client.Attempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the disputes of sales by their ids, without a search. Not thread-safe. */
public final class Sales {
  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final DisputeChains chains = new DisputeChains();

  public Sales(Ledger ledger) {
    this.ledger = ledger;
  }

  /** By ARN, each cleared record with its steps, or with its reversal. */
  public Map<String, Sale> read(Map<String, Original> originals) {
    Map<String, Sale> sales = new HashMap<>();
    addRefunds(originals, sales);
    List<String> open = new ArrayList<>(originals.keySet());
    open.removeIf(sales::containsKey);
    Attempts.inRounds(open, (some, attempt) -> addSales(some, attempt, originals, sales));
    return sales;
  }

  /** Returns the ARNs whose reversals' ids for this attempt are used up. */
  private List<String> addSales(
      List<String> arns, int attempt, Map<String, Original> originals, Map<String, Sale> sales) {
    List<String> open = new ArrayList<>(arns);
    addDisputed(open, originals, sales);
    open.removeIf(sales::containsKey);
    Iterator<Lookup> legs = ledger.findAll(reversalIds(open, attempt)).iterator();
    List<String> justDisputed = new ArrayList<>();
    for (String arn : open) {
      Lookup first = legs.next();
      Lookup second = legs.next();
      boolean isTaken = first.transfer().isPresent();
      if (isTaken && first.transfer().get().code() == Code.DISPUTE_MARK) {
        justDisputed.add(arn);
      } else if (isTaken || !(first.isRefused() || second.isRefused())) {
        Original original = originals.get(arn);
        sales.put(arn, new Sale(original, List.of(), isTaken, original, attempt));
      }
    }
    addDisputed(justDisputed, originals, sales);
    Checks.that(sales.keySet().containsAll(justDisputed), "a mark settles with the first step");
    open.removeIf(sales::containsKey);
    return open;
  }

  /** A refund can have steps only after its reversal. */
  private void addRefunds(Map<String, Original> originals, Map<String, Sale> sales) {
    List<String> arns =
        originals.keySet().stream().filter(arn -> !originals.get(arn).kind().isDebit()).toList();
    Map<String, Originals.Slot> reversals = new Originals(ledger).slots(arns, true);
    Map<String, List<CaseState>> steps =
        steps(arns.stream().filter(arn -> reversals.get(arn).cleared().isPresent()).toList());
    reversals.forEach(
        (arn, reversal) ->
            sales.put(
                arn,
                new Sale(
                    originals.get(arn),
                    steps.getOrDefault(arn, List.of()),
                    reversal.cleared().isPresent(),
                    reversal.cleared().orElse(originals.get(arn)),
                    reversal.attempt())));
  }

  private List<Id> reversalIds(List<String> arns, int attempt) {
    return arns.stream()
        .flatMap(
            arn -> Stream.of(0, 1).map(leg -> RecordTransfers.reversalId(arn, attempt, leg, ids)))
        .toList();
  }

  /** Adds those of the sales that have steps. */
  private void addDisputed(
      List<String> arns, Map<String, Original> originals, Map<String, Sale> sales) {
    steps(arns)
        .forEach(
            (arn, own) ->
                sales.put(arn, new Sale(originals.get(arn), own, false, originals.get(arn), 0)));
  }

  /** Each request reads the next step of all of the records. */
  public Map<String, List<CaseState>> steps(List<String> arns) {
    Map<String, List<CaseState>> steps = new HashMap<>();
    List<String> open = arns;
    for (int number = 1; !open.isEmpty(); number++) {
      int step = number;
      Iterator<Lookup> found =
          ledger.findAll(open.stream().map(arn -> chains.stepId(arn, step)).toList()).iterator();
      List<String> further = new ArrayList<>();
      for (String arn : open) {
        Optional<Settled> next = found.next().transfer();
        if (next.isPresent()) {
          steps.computeIfAbsent(arn, any -> new ArrayList<>()).add(CaseState.of(next.get()));
          further.add(arn);
        }
      }
      open = further;
    }
    return steps;
  }
}

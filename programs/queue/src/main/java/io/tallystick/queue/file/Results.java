package io.tallystick.queue.file;

import io.tallystick.program.cli.Listing;
import io.tallystick.queue.Solution;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Collects and writes the results of all scenarios and their totals. */
public final class Results {
  /** One scenario's result. */
  public record Result(Scenario scenario, Solution settlement) {}

  /**
   * Totals of all scenarios. Values are capped at 2^63-1.
   *
   * @param optimal number of scenarios with a proven optimum
   */
  public record Totals(
      int scenarios,
      long submittedCount,
      long submittedValue,
      long count,
      long value,
      long bound,
      int optimal,
      long runMs) {}

  private final List<Result> results = new ArrayList<>();

  /** Adds a scenario's result. */
  public void add(Scenario scenario, Solution settlement) {
    results.add(new Result(scenario, settlement));
  }

  /** All results in order of arrival. */
  public List<Result> all() {
    return List.copyOf(results);
  }

  /** The sums. */
  public Totals totals() {
    Totals sum = new Totals(results.size(), 0, 0, 0, 0, 0, 0, 0);
    for (Result result : results) {
      PaymentQueue queue = result.scenario.queue();
      Solution settlement = result.settlement;
      sum =
          new Totals(
              sum.scenarios,
              sum.submittedCount + queue.size(),
              capped(sum.submittedValue, queue.value()),
              sum.count + settlement.selection().count(),
              capped(sum.value, settlement.selection().value()),
              capped(sum.bound, settlement.bound()),
              sum.optimal + (settlement.optimal() ? 1 : 0),
              sum.runMs + settlement.runMs());
    }
    return sum;
  }

  /** Writes {@code {"scenarios":[…],"totals":{…}}}; amounts are numbers of minor units. */
  public Object toJson() {
    record Answer(Listing<Result> scenarios, Totals totals) {}
    return new Answer(
        Listing.of(results)
            .field("scenario", one -> one.scenario.name())
            .field("settled", one -> settled(one.settlement.selection()))
            .field("value", one -> one.settlement.selection().value())
            .field("count", one -> one.settlement.selection().count())
            .field("balances", one -> balances(one.settlement.selection()))
            .field("bound", one -> one.settlement.bound())
            .field("gap", one -> one.settlement.gap())
            .field("optimal", one -> one.settlement.optimal())
            .field("run_ms", one -> one.settlement.runMs()),
        totals());
  }

  private static List<String> settled(Selection selection) {
    PaymentQueue queue = selection.queue();
    return IntStream.range(0, queue.size()).filter(selection::has).mapToObj(queue::id).toList();
  }

  private static Map<String, Long> balances(Selection selection) {
    Map<String, Long> balances = new LinkedHashMap<>();
    for (int bank = 0; bank < selection.queue().banks(); bank++) {
      balances.put(selection.queue().bank(bank), selection.balance(bank));
    }
    return balances;
  }

  private static long capped(long one, long other) {
    return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
  }
}

package io.tallystick.queue.file;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.queue.Solution;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayList;
import java.util.List;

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
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode scenarios = json.putArray("scenarios");
    results.forEach(result -> write(result, scenarios.addObject()));
    Totals totals = totals();
    json.putObject("totals")
        .put("scenarios", totals.scenarios)
        .put("submitted_count", totals.submittedCount)
        .put("submitted_value", totals.submittedValue)
        .put("count", totals.count)
        .put("value", totals.value)
        .put("bound", totals.bound)
        .put("optimal", totals.optimal)
        .put("run_ms", totals.runMs);
    return json;
  }

  private static void write(Result result, ObjectNode json) {
    PaymentQueue queue = result.scenario.queue();
    Selection selection = result.settlement.selection();
    json.put("scenario", result.scenario.name());
    ArrayNode settled = json.putArray("settled");
    for (int payment = 0; payment < queue.size(); payment++) {
      if (selection.has(payment)) {
        settled.add(queue.id(payment));
      }
    }
    json.put("value", selection.value()).put("count", selection.count());
    ObjectNode balances = json.putObject("balances");
    for (int bank = 0; bank < queue.banks(); bank++) {
      balances.put(queue.bank(bank), selection.balance(bank));
    }
    json.put("bound", result.settlement.bound())
        .put("gap", result.settlement.gap())
        .put("optimal", result.settlement.optimal())
        .put("run_ms", result.settlement.runMs());
  }

  private static long capped(long one, long other) {
    return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
  }
}

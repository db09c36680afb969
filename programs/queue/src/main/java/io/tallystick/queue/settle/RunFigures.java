package io.tallystick.queue.settle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.queue.delay.Liquidity;
import io.tallystick.queue.settle.choice.Queues;
import io.tallystick.queue.settle.payment.Book;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Figures of a run in one currency. Amounts are in minor units.
 *
 * @param submitted payments that were due
 * @param settled those that settled
 * @param waiting the others, by priority
 * @param liquidityUsed net amounts paid by banks
 * @param liquidityLower liquidity that settles all submitted payments together
 * @param liquidityUpper liquidity that settles each payment on entry
 * @param delayMs average delay of settled payments, weighted by amount
 */
public record RunFigures(
    String currency,
    Sum submitted,
    Sum settled,
    Map<Priority, Sum> waiting,
    long liquidityUsed,
    long liquidityLower,
    long liquidityUpper,
    long delayMs) {
  private static final double NANOS_PER_MS = 1e6;

  /** A number of payments and their value. */
  public record Sum(long count, long value) {
    static Sum of(Collection<Entry> entries) {
      return new Sum(entries.size(), Book.value(entries));
    }

    void write(ObjectNode json) {
      json.put("count", count).put("value", Long.toString(value));
    }
  }

  /** Totals the settled and the remaining due payments of a run. */
  static RunFigures of(String currency, List<Entry> settled, List<Entry> waiting, Instant now) {
    Map<Priority, Sum> left = new EnumMap<>(Priority.class);
    for (Priority priority : Priority.values()) {
      left.put(
          priority,
          Sum.of(waiting.stream().filter(entry -> entry.priority() == priority).toList()));
    }
    List<Entry> submitted =
        Stream.concat(settled.stream(), waiting.stream())
            .sorted(Comparator.comparingLong(Entry::enteredNs))
            .toList();
    Liquidity liquidity = Liquidity.of(Queues.of(submitted, Map.of()));
    return new RunFigures(
        currency,
        Sum.of(submitted),
        Sum.of(settled),
        left,
        used(settled),
        Arrays.stream(liquidity.lower()).sum(),
        Arrays.stream(liquidity.upper()).sum(),
        delayMs(settled, now));
  }

  private static long used(Collection<Entry> settled) {
    Map<String, Long> paid = new HashMap<>();
    for (Entry entry : settled) {
      paid.merge(entry.payment().name().payer(), entry.payment().amount(), Long::sum);
      paid.merge(entry.payment().payee(), -entry.payment().amount(), Long::sum);
    }
    return paid.values().stream().mapToLong(net -> Math.max(0, net)).sum();
  }

  private static long delayMs(Collection<Entry> settled, Instant now) {
    double nowMs = now.toEpochMilli();
    double waited = 0;
    for (Entry entry : settled) {
      // The ledger's clock may be ahead of this one.
      double ms = Math.max(0, nowMs - entry.enteredNs() / NANOS_PER_MS);
      waited += ms * entry.payment().amount();
    }
    return settled.isEmpty() ? 0 : Math.round(waited / Book.value(settled));
  }

  /** Amounts are minor units as text. */
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("currency", currency);
    submitted.write(json.putObject("submitted"));
    settled.write(json.putObject("settled"));
    ObjectNode left = json.putObject("waiting");
    waiting.forEach((priority, sum) -> sum.write(left.putObject(priority.text())));
    return json.put("liquidity_used", Long.toString(liquidityUsed))
        .put("liquidity_lower", Long.toString(liquidityLower))
        .put("liquidity_upper", Long.toString(liquidityUpper))
        .put("delay_ms", delayMs);
  }
}

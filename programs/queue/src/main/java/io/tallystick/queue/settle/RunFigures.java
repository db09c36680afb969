package io.tallystick.queue.settle;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.STRING;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tallystick.queue.delay.Liquidity;
import io.tallystick.queue.settle.choice.Queues;
import io.tallystick.queue.settle.payment.Book;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Figures of a run in one currency. Amounts are minor units, and text in its JSON, which is the
 * note of the run.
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
    @JsonFormat(shape = STRING) long liquidityUsed,
    @JsonFormat(shape = STRING) long liquidityLower,
    @JsonFormat(shape = STRING) long liquidityUpper,
    long delayMs) {
  private static final double NANOS_PER_MS = 1e6;

  /** A number of payments and their value. */
  public record Sum(long count, @JsonFormat(shape = STRING) long value) {
    static Sum of(Collection<Entry> entries) {
      return new Sum(entries.size(), Book.value(entries));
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
        liquidity.lowerSum(),
        liquidity.upperSum(),
        delayMs(settled, now));
  }

  private static long used(Collection<Entry> settled) {
    Map<String, Long> nets = new HashMap<>();
    settled.forEach(entry -> entry.bookIn(nets));
    return nets.values().stream().mapToLong(net -> Math.max(0, -net)).sum();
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
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.Amount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The totals of each counterparty's due receivables: of all, and of those of one value date. */
final class LumpSums {
  private final Map<Amount, List<Expected>> parts = new HashMap<>();

  /**
   * @param open the minor units that no entry has settled
   */
  LumpSums(List<Expected> expected, ToLongFunction<Expected> open) {
    List<Expected> due =
        expected.stream()
            .filter(one -> one.isDue() && one.amount().minor() > 0 && open.applyAsLong(one) > 0)
            .toList();
    groups(due, one -> List.of(one.counterparty(), one.amount().currency()))
        .flatMap(all -> Stream.concat(Stream.of(all), groups(all, Expected::valueDate)).distinct())
        .forEach(
            group -> {
              Amount total = group.get(0).amount().sized(group.stream().mapToLong(open).sum());
              parts.computeIfAbsent(total, any -> new ArrayList<>()).addAll(group);
            });
  }

  private static Stream<List<Expected>> groups(List<Expected> all, Function<Expected, ?> key) {
    return all.stream().collect(Collectors.groupingBy(key)).values().stream()
        .filter(group -> group.size() > 1);
  }

  /** The receivables of each total that the entry equals, only its payer's if that is known. */
  List<Expected> partsOf(UnappliedEntry entry) {
    return parts.getOrDefault(entry.rest(), List.of()).stream()
        .filter(one -> !entry.hasKnownPayer() || entry.isFrom(one.counterparty()))
        .toList();
  }
}

package io.tallystick.cards.scheme.table;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Settlement days by currency. A later day has a later funding deadline. */
final class SettlementDays {
  private final Map<String, NavigableMap<LocalDate, SettlementDay>> days = new TreeMap<>();

  /** Adds a day unless it contradicts another one, which is returned. */
  Optional<SettlementDay> add(SettlementDay day) {
    NavigableMap<LocalDate, SettlementDay> known =
        days.computeIfAbsent(day.currency(), currency -> new TreeMap<>());
    // The days are in order, so only its neighbours can contradict it.
    Optional<SettlementDay> other =
        Stream.of(known.floorEntry(day.day()), known.ceilingEntry(day.day()))
            .filter(neighbour -> neighbour != null)
            .map(Map.Entry::getValue)
            .filter(day::contradicts)
            .findFirst();
    if (other.isEmpty()) {
      known.put(day.day(), day);
    }
    return other;
  }

  /** The first day whose funding deadline is after a given time. */
  Optional<SettlementDay> after(String currency, Instant moment) {
    return days.getOrDefault(currency, new TreeMap<>()).values().stream()
        .filter(day -> day.fundingUntil().isAfter(moment))
        .findFirst();
  }

  /** The row of one day. */
  Optional<SettlementDay> on(String currency, LocalDate day) {
    return Optional.ofNullable(days.get(currency)).map(known -> known.get(day));
  }

  Stream<SettlementDay> all() {
    return days.values().stream().map(NavigableMap::values).flatMap(Collection::stream);
  }
}

package io.tallystick.rehearsal.bilateral;

import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The agreement between a bank with a desk and one counterparty, and what they have lost. */
final class Relation {
  /** The netted currencies with their cut-offs, in UTC on the value date. */
  final Map<Currency, LocalTime> netting = new EnumMap<>(Currency.class);

  /** Minor units that will never arrive: banks' charges, and what a counterparty withholds. */
  final Map<Currency, Long> lost = new EnumMap<>(Currency.class);

  /** Minor units that the counterparty has paid too much, and does not want back. */
  final Map<Currency, Long> given = new EnumMap<>(Currency.class);

  /** Whether the counterparty never pays. */
  boolean isInDefault;

  Relation(Dice dice, int nettingPercent) {
    if (dice.chance(nettingPercent)) {
      for (Currency currency : Currency.values()) {
        if (dice.chance(88)) {
          netting.put(currency, LocalTime.of(dice.anyOf(List.of(8, 8, 10, 12)), 0));
        }
      }
    }
  }

  /** Empty for a trade that settles gross. */
  Optional<Instant> cutOff(Terms terms) {
    List<Currency> both = List.of(terms.pair().base, terms.pair().quote);
    return netting.keySet().containsAll(both)
        ? both.stream()
            .map(netting::get)
            .min(LocalTime::compareTo)
            .map(time -> terms.valueDate().atTime(time).toInstant(ZoneOffset.UTC))
        : Optional.empty();
  }
}

package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Settled;
import io.tallystick.queue.settle.chain.QueueCode;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The programs that share the ledger. */
enum Program {
  CARDS(io.tallystick.cards.scheme.ledger.Code::isOurs, List.of("EUR", "GBP")),
  FX(io.tallystick.fx.trades.ledger.Code::isOurs, List.of("HKD", "SGD")),
  /** It has a currency of its own, so that each external account belongs to one program. */
  QUEUE(QueueCode::isOurs, List.of("CHF"));

  @SuppressWarnings("ImmutableEnumChecker") // A reference to a pure function.
  final Predicate<Settled> isOurs;

  @SuppressWarnings("ImmutableEnumChecker") // From List.of.
  final List<String> currencies;

  Program(Predicate<Settled> isOurs, List<String> currencies) {
    this.isOurs = isOurs;
    this.currencies = currencies;
  }

  /** The first word of its commands. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Program named(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT));
  }
}

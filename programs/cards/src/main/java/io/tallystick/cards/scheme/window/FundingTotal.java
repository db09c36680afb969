package io.tallystick.cards.scheme.window;

import io.tallystick.program.currency.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a member has to pay in so that its part of a window is funded, in minor units. A pay-in
 * repays its debt first, and older windows settle first: with a debt of 600.00, a net of 200.00
 * takes 800.00.
 *
 * @param due in this window
 * @param debt outside the windows
 * @param earlier due in older windows that have not settled. Credits there do not count, since
 *     those windows may stay held
 * @param funds available on its settlement account
 */
public record FundingTotal(long due, long debt, long earlier, long funds) {
  /** The pay-in; 0 if the funds are enough. */
  public long total() {
    return Math.max(0, due + debt + earlier - funds);
  }

  /** A sentence that explains the total; empty if the member owes nothing older. */
  public Optional<String> text(String currency) {
    List<String> older = new ArrayList<>();
    if (debt > 0) {
      older.add("its debt of " + Money.format(debt, currency));
    }
    if (earlier > 0) {
      older.add(Money.format(earlier, currency) + " for earlier windows");
    }
    if (older.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "It has to pay in %s in all, including %s."
            .formatted(Money.named(total(), currency), String.join(" and ", older)));
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.rates.Rates;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The risk that a counterparty keeps our payments and does not make its own. Amounts are in dollars
 * by the table {@code rates}, without haircuts, and rounded up to the cent.
 *
 * @param exposure what it still owes on the fixings for which we have ordered any payment
 * @param overdue what it owes on any fixing after the cut-off
 * @param missingRates the currencies that these amounts leave out
 */
public record SettlementRisk(
    String counterparty,
    Amount exposure,
    Amount overdue,
    Amount limit,
    SortedSet<String> missingRates) {
  /**
   * The risk at a moment.
   *
   * @param ordering the fixing whose order is about to be booked; empty for the risk as it is
   */
  public static SettlementRisk of(
      CounterpartyBook book, Optional<FixingName> ordering, Timetable timetable, Instant now) {
    List<Amount> exposed = new ArrayList<>();
    List<Amount> overdue = new ArrayList<>();
    for (Fixing fixing : book.fixings()) {
      for (Leg leg : fixing.legs()) {
        if (!leg.isPayable()
            && leg.writtenOff() > 0
            && ordering.equals(Optional.of(fixing.name()))) {
          // Otherwise giving up a receipt would release the payment that waits for it.
          exposed.add(leg.amount().sized(leg.writtenOff()));
          overdue.add(leg.amount().sized(leg.writtenOff()));
        }
        if (leg.isPayable() || !leg.isOpen()) {
          continue;
        }
        if (fixing.isPaidOut() || ordering.equals(Optional.of(fixing.name()))) {
          exposed.add(leg.open());
        }
        if (isOverdue(fixing, leg, timetable, now)) {
          overdue.add(leg.open());
        }
      }
    }
    Rates rates = timetable.tables().rates();
    SortedSet<String> missing = new TreeSet<>();
    Stream.concat(exposed.stream(), overdue.stream())
        .map(Amount::currency)
        .filter(one -> rates.find(one, now).isEmpty())
        .forEach(missing::add);
    Amount limit =
        Amount.dollars(
            timetable.tables().members().get(book.counterparty()).limits().aggregateCents());
    return new SettlementRisk(
        book.counterparty(),
        dollars(exposed, rates, now),
        dollars(overdue, rates, now),
        limit,
        missing);
  }

  public static boolean isOverdue(Fixing fixing, Leg receivable, Timetable timetable, Instant now) {
    return !receivable.isPayable()
        && receivable.isOpen()
        && now.isAfter(timetable.deadline(fixing, receivable.currency()));
  }

  private static Amount dollars(List<Amount> amounts, Rates rates, Instant now) {
    BigDecimal sum = BigDecimal.ZERO;
    for (Amount amount : amounts) {
      sum =
          sum.add(
              rates
                  .find(amount.currency(), now)
                  .map(rate -> rate.usdRate().multiply(amount.units()))
                  .orElse(BigDecimal.ZERO));
    }
    return Amount.dollars(
        sum.movePointRight(2)
            .setScale(0, RoundingMode.UP)
            .min(BigDecimal.valueOf(Long.MAX_VALUE))
            .longValueExact());
  }

  public boolean isAboveLimit() {
    return exposure.minor() > limit.minor();
  }

  public boolean isOverdue() {
    return overdue.minor() > 0;
  }

  /** Whether two people have accepted at least this risk for the fixing's orders. */
  public boolean isReleasedFor(Fixing fixing) {
    return fixing.releases().stream()
        .anyMatch(
            one ->
                (!isAboveLimit() || exposure.minor() <= one.exposure().minor())
                    && overdue.minor() <= one.overdue().minor());
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.trades.rates.Rates;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The risk that a counterparty keeps our payments and does not make its own. Amounts are in dollars
 * by the table {@code rates}, without haircuts, and rounded up to the cent.
 *
 * @param exposure what it still owes on the gross trades, and on all nets of the value dates, for
 *     which we have ordered any payment
 * @param overdue what it owes on any fixing after the receipt's deadline
 * @param missingRates the currencies that these amounts leave out
 */
public record SettlementRisk(
    String counterparty,
    Amount exposure,
    Amount overdue,
    Amount limit,
    SortedSet<String> missingRates) {
  /** Money that was paid on a changed trade has this long to come back. */
  private static final Duration REFUND_TIME = Duration.ofDays(5);

  /** Values the amounts at a moment. */
  static SettlementRisk of(
      String counterparty,
      List<Amount> exposed,
      List<Amount> overdue,
      Timetable timetable,
      Instant now) {
    Rates rates = timetable.tables().rates();
    SortedSet<String> missing = new TreeSet<>();
    Stream.concat(exposed.stream(), overdue.stream())
        .map(Amount::currency)
        .filter(one -> rates.find(one, now).isEmpty())
        .forEach(missing::add);
    Amount limit =
        Amount.dollars(timetable.tables().members().get(counterparty).limits().aggregateCents());
    return new SettlementRisk(
        counterparty, dollars(exposed, rates, now), dollars(overdue, rates, now), limit, missing);
  }

  public static boolean isOverdue(Fixing fixing, Leg receivable, Timetable timetable, Instant now) {
    return !receivable.isPayable()
        && receivable.isOpen()
        && !receivable.isClaim()
        && now.isAfter(timetable.receiptDeadline(fixing, receivable.currency()))
        && (!receivable.offset().isRefund()
            || now.isAfter(Instant.ofEpochSecond(0, fixing.madeNs()).plus(REFUND_TIME)));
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

  /** Whether two people have accepted at least this risk. */
  boolean isCoveredBy(List<PaymentEvent.Released> releases) {
    return releases.stream()
        .anyMatch(
            one ->
                (!isAboveLimit() || exposure.minor() <= one.exposure().minor())
                    && overdue.minor() <= one.overdue().minor());
  }
}

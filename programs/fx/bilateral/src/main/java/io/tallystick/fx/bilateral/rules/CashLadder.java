package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The cash of one nostro account over its next settlement days, from which treasury funds it. Pure.
 */
public final class CashLadder {
  public static final int DAYS = 5;

  private CashLadder() {}

  /**
   * Minor units without a sign, by settlement date.
   *
   * @param payables open, whether fixed or not
   * @param unconfirmed our payments on trades that lack their confirmation
   * @param receipts expected on confirmed trades
   */
  public record Flows(
      Map<LocalDate, Long> payables,
      Map<LocalDate, Long> unconfirmed,
      Map<LocalDate, Long> receipts) {}

  /**
   * One day. Only the opening cash has a sign.
   *
   * @param opening the cash now, or as it will be after all flows of the earlier days, with the
   *     funding that is announced for this one
   * @param payables including the orders that have left ahead of this day
   * @param needed the funding that the account lacks by this day, beyond its credit line. The day's
   *     own receipts do not count, since they may come after its orders
   */
  public record Rung(
      Funds funds,
      LocalDate date,
      long opening,
      long payables,
      long unconfirmed,
      long receipts,
      long needed) {
    /** Minor units in the account's currency. */
    public Amount amount(long minorUnits) {
      return funds.cash().with(minorUnits);
    }
  }

  /**
   * @param days consecutive settlement days from the account's first date on
   */
  public static List<Rung> of(Funds funds, List<LocalDate> days, Flows flows) {
    List<Rung> rungs = new ArrayList<>();
    long cash = MinorUnits.add(funds.cash().minor(), funds.totalAhead());
    long funded = 0;
    for (LocalDate day : days) {
      cash = MinorUnits.add(cash, funds.announcedBy(day) - funded);
      funded = funds.announcedBy(day);
      long payables = flows.payables.getOrDefault(day, 0L) + funds.ahead().getOrDefault(day, 0L);
      long unconfirmed = flows.unconfirmed.getOrDefault(day, 0L);
      long receipts = flows.receipts.getOrDefault(day, 0L);
      long lowest = MinorUnits.add(cash, -MinorUnits.add(payables, unconfirmed));
      rungs.add(
          new Rung(
              funds,
              day,
              cash,
              payables,
              unconfirmed,
              receipts,
              Math.max(0, -lowest - funds.creditLine())));
      cash = MinorUnits.add(lowest, receipts);
    }
    return rungs;
  }
}

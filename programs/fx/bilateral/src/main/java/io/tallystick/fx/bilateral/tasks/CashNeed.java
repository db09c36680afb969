package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The payments of one nostro account on one date, fixed or not. Amounts have no sign, except the
 * cash.
 *
 * @param date the value date; for an amount that is late, the next possible date
 * @param cash the account's cash now, after the orders under way
 * @param needed the funding that the account lacks by that date. It counts on the credit line and
 *     on earlier dates' receipts, but not on overdue ones or those of the same date
 */
public record CashNeed(
    Nostro nostro, LocalDate date, Amount cash, Amount toPay, Amount toReceive, Amount needed) {
  /**
   * By currency and date. An account without payments has one row, for today.
   *
   * @param cash see {@link PayableWaits#cash}
   */
  public static List<CashNeed> all(BilateralDesk desk, Map<String, Amount> cash) {
    Timetable timetable = desk.timetable();
    Instant now = desk.clock().instant();
    Map<String, SortedMap<LocalDate, List<Long>>> flows = new HashMap<>();
    BiConsumer<LocalDate, Amount> add =
        (valueDate, amount) ->
            flows
                .computeIfAbsent(amount.currency(), any -> new TreeMap<>())
                .computeIfAbsent(
                    timetable.paymentDate(amount.currency(), valueDate, now),
                    any -> new ArrayList<>())
                .add(amount.minor());
    desk.settlements()
        .fixings()
        .forEach(
            fixing ->
                fixing.legs().stream()
                    .filter(
                        leg ->
                            leg.isOpen() && !SettlementRisk.isOverdue(fixing, leg, timetable, now))
                    .forEach(leg -> add.accept(fixing.valueDate(), leg.open())));
    desk.fixingRules().drafts().stream()
        .filter(Draft::isSettledHere)
        .forEach(
            draft ->
                draft
                    .amounts(desk.scales())
                    .forEach(amount -> add.accept(draft.valueDate(), amount)));
    List<CashNeed> needs = new ArrayList<>();
    cash.forEach(
        (currency, held) -> {
          if (!flows.containsKey(currency)) {
            add.accept(LocalDate.EPOCH, held.with(0));
          }
          needs.addAll(of(timetable.nostro(currency).orElseThrow(), held, flows.get(currency)));
        });
    return needs;
  }

  private static List<CashNeed> of(
      Nostro nostro, Amount cash, SortedMap<LocalDate, List<Long>> flows) {
    List<CashNeed> needs = new ArrayList<>();
    long available = cash.minor() + nostro.creditLine();
    for (Map.Entry<LocalDate, List<Long>> day : flows.entrySet()) {
      long toPay = -day.getValue().stream().filter(one -> one < 0).reduce(0L, MinorUnits::add);
      long toReceive = day.getValue().stream().filter(one -> one > 0).reduce(0L, MinorUnits::add);
      needs.add(
          new CashNeed(
              nostro,
              day.getKey(),
              cash,
              cash.with(toPay),
              cash.with(toReceive),
              cash.with(Math.max(0, toPay - available))));
      available += toReceive - toPay;
    }
    return needs;
  }
}

package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.InFlight;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * Finds the orders that the bank should have executed by now. An order for Monday is overdue once
 * Tuesday's statement has come, and no entry is its debit.
 */
final class OverdueOrders {
  private OverdueOrders() {}

  /**
   * @param latestClosed closing day of the account's latest statement
   */
  static List<InFlight> find(
      OrderBook orders, BankTables tables, Nostro nostro, LocalDate latestClosed, long atNs) {
    List<InFlight> late =
        orders.inFlight(nostro, atNs).stream()
            .filter(one -> one.progress().awaitsDebit() && !one.isOpenItem())
            .filter(one -> !one.progress().state().isMoneyBack())
            .filter(one -> firstDay(one.order(), tables, nostro).isBefore(latestClosed))
            .toList();
    if (late.isEmpty()) {
      return late;
    }
    Set<OrderName> notDue =
        orders.datedAfter(latestClosed.minusDays(1), late.stream().map(InFlight::order).toList());
    return late.stream().filter(one -> !notDue.contains(one.order().name())).toList();
  }

  /** Its settlement date, unless the order states a later one. */
  private static LocalDate firstDay(Placed order, BankTables tables, Nostro nostro) {
    return tables.calendars().businessDayFrom(nostro.currency(), nostro.dayAt(order.orderedNs()));
  }
}

package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.Debts.Debt;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import java.util.List;

/**
 * Counts open items and unanswered payment orders of one nostro account. Reads each transfer once,
 * so that pages can poll it. Not thread-safe.
 */
public final class Backlog {
  private final Nostro nostro;
  private final Register register;
  private final OrderBook orders;
  private final Debts debts;

  public Backlog(MemberMoney money, Nostro nostro, Registers registers) {
    this.nostro = nostro;
    this.register = registers.of(nostro);
    this.orders = OrderBook.of(money);
    this.debts = new Debts(money);
  }

  /** Reads new transfers. */
  public void catchUp() {
    register.catchUp();
  }

  /** Debts of the members whose money has passed through this account. */
  public List<Debt> debts() {
    return register.members().isEmpty() ? List.of() : debts.of(register.members());
  }

  public int openItems() {
    NostroBooks books = register.books();
    long inDoubt =
        orders.inFlight(nostro, register.readToNs()).stream()
            .filter(OrderBook.InFlight::isOpenItem)
            .count();
    return new Findings(books, nostro.name(), key -> key).all(books.chain()).size() + (int) inDoubt;
  }

  /** Payment orders that the bank has neither answered nor executed. */
  public int unansweredOrders() {
    return orders.unanswered(nostro);
  }
}

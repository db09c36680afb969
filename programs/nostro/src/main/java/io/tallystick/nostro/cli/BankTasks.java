package io.tallystick.nostro.cli;

import io.tallystick.nostro.ledger.Backlog;
import io.tallystick.nostro.ledger.Debts.Debt;
import io.tallystick.nostro.ledger.MemberMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Money;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.ledger.Ledger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds tasks concerning settlement banks to a program's first page. Not thread-safe. */
public final class BankTasks {
  private final Ledger ledger;
  private final Map<Nostro, Backlog> accounts = new HashMap<>();

  public BankTasks(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Adds a task for each account with open items, and one for all unanswered orders. */
  public void addTo(PageContent page, MemberMoney money, List<Nostro> nostros) {
    int orders = 0;
    Set<Debt> debts = new LinkedHashSet<>();
    for (Nostro nostro : nostros) {
      Backlog backlog =
          accounts.computeIfAbsent(nostro, account -> new Backlog(ledger, money, account));
      backlog.catchUp();
      orders += backlog.unansweredOrders();
      debts.addAll(backlog.debts());
      if (backlog.openItems() > 0) {
        page.task(
            count(backlog.openItems(), "open item") + " in nostro account " + nostro.name(),
            "The bank has booked money that no member or payment order explains.",
            command(money) + "items " + nostro.currency());
      }
    }
    for (Debt debt : debts) {
      page.task(
          debt.member()
              + " owes "
              + Money.format(debt.amount(), debt.currency())
              + ' '
              + debt.currency(),
          "Its balance did not cover a debit by the bank. Its next pay-ins fill the debt first.",
          command(money) + "reconcile " + debt.currency());
    }
    if (orders > 0) {
      page.task(
          count(orders, "payment order") + " without an answer",
          "Neither accepted nor executed by the bank.",
          command(money) + "orders");
    }
  }

  private static String command(MemberMoney money) {
    return "./tallystick " + money.program() + " bank ";
  }

  private static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }
}

package io.tallystick.nostro.console;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.reconcile.Backlog;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Tasks at settlement banks: open items, members' debts and unanswered orders. */
public final class BankTasks {
  /** With more items, an account has one task for all of them, and its own page has the steps. */
  private static final int ITEMS_MAX = 2;

  private static final int ITEMS_OF_OWN_PAGE_MAX = 25;

  private final NostroAccounts accounts;

  public BankTasks(NostroAccounts accounts) {
    this.accounts = accounts;
  }

  /**
   * The tasks of all accounts.
   *
   * @param memberPage name of the program's page of members
   * @param payIn adds the pay-in that repays a debt
   */
  public List<Task> all(String memberPage, BiConsumer<Task, Debts.Debt> payIn) {
    return all(memberPage, payIn, Set.of());
  }

  /**
   * @param listed names of the open items that have a task of the program, and get none here
   */
  public List<Task> all(String memberPage, BiConsumer<Task, Debts.Debt> payIn, Set<String> listed) {
    List<Task> tasks = new ArrayList<>();
    int orders = 0;
    Set<Debts.Debt> debts = new LinkedHashSet<>();
    for (Nostro nostro : accounts.all()) {
      Backlog backlog = accounts.backlog(nostro);
      orders += backlog.unansweredOrders();
      debts.addAll(backlog.debts());
      new CashTasks(accounts).ofApproved(nostro).ifPresent(tasks::add);
      // The count is cheap; the list compares the balances of all members.
      if (backlog.openItems() > 0) {
        List<NostroAccounts.Item> items =
            accounts.items(nostro).stream()
                .filter(one -> !listed.contains(one.item().name()))
                .toList();
        tasks.addAll(of(nostro, items));
      }
    }
    debts.forEach(debt -> tasks.add(debt(debt, memberPage, payIn)));
    tasks.addAll(new OrderSteps(accounts).unsent());
    if (orders > 0) {
      tasks.add(
          new Task(
                  Tone.INFO,
                  Cell.counted(orders, "payment order") + " without an answer",
                  "Neither accepted nor executed by the bank.")
              .see("Orders", Address.of(TreasuryPages.NAME, "orders.state", "Ordered")));
    }
    return tasks;
  }

  /** The task of a member's debt. The parameters are those of {@link #all}. */
  public Task debt(Debts.Debt debt, String memberPage, BiConsumer<Task, Debts.Debt> payIn) {
    Task task =
        new Task(
                Tone.WARN,
                debt.member() + " owes " + accounts.money(debt.amount(), debt.currency()).phrase(),
                "Its balance did not cover what was charged to it. Its next pay-in or settlement repays the debt.")
            .see(debt.member(), Address.of(memberPage, debt.member()));
    payIn.accept(task, debt);
    return task;
  }

  /** The tasks of one account's open items, among those of other accounts. */
  List<Task> of(Nostro nostro, List<NostroAccounts.Item> items) {
    if (items.size() <= ITEMS_MAX) {
      return each(nostro, items);
    }
    List<Task> tasks =
        new ArrayList<>(
            each(nostro, items.stream().filter(one -> one.item().isDisputing()).toList()));
    tasks.add(summary(nostro, items));
    return tasks;
  }

  private Task summary(Nostro nostro, List<NostroAccounts.Item> items) {
    boolean isAlarm = items.stream().anyMatch(one -> one.item().isAlarm());
    return see(
        new Task(
            isAlarm ? Tone.BAD : Tone.WARN,
            Cell.counted(items.size(), "open item") + " in nostro account " + nostro.name(),
            "The bank's entries and the books differ until each item is resolved."),
        nostro);
  }

  /** A task for each of an account's first items. The others follow as these end. */
  List<Task> each(Nostro nostro, List<NostroAccounts.Item> items) {
    Set<String> waiting = items.isEmpty() ? Set.of() : accounts.itemsAwaitingApproval();
    return items.stream()
        .limit(ITEMS_OF_OWN_PAGE_MAX)
        .map(one -> see(of(nostro, one.item(), waiting), nostro))
        .toList();
  }

  static Task see(Task task, Nostro nostro) {
    return task.see("Nostro " + nostro.name(), Address.of(TreasuryPages.NAME, nostro.name()));
  }

  private Task of(Nostro nostro, OpenItem item, Set<String> waiting) {
    String amount = accounts.money(Math.abs(item.amount()), nostro.currency()).phrase();
    boolean isUnidentified = item.kind() == ItemKind.UNIDENTIFIED;
    String kind = !isUnidentified ? "An item" : item.amount() < 0 ? "A bank debit" : "A credit";
    String subject =
        item.isDisputing()
            ? "A corrected credit"
            : kind + (item.amount() == 0 ? "" : " of " + amount);
    String text = item.text().isEmpty() ? "" : " The bank's text is \"" + item.text() + "\".";
    boolean isWaiting = waiting.contains(item.name());
    Task task =
        new Task(
            isWaiting ? Tone.INFO : item.isAlarm() ? Tone.BAD : Tone.WARN,
            item.kind() == ItemKind.OVERDUE
                ? "A statement of " + nostro.name() + " is overdue"
                : subject + " is open in " + nostro.name(),
            "Item " + item.name() + " of " + item.day() + ": " + item.what() + '.' + text);
    return isWaiting
        ? task.awaitsApproval("A decision")
        : new ItemSteps(accounts, nostro, item).addTo(task);
  }
}

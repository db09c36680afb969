package io.tallystick.nostro.console;

import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.SearchText;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each nostro account: the bank's balance against the books, open items and payment orders. */
public final class TreasuryPages implements ConsolePages.Section {
  public static final String NAME = "treasury";

  private static final List<Age> AGES =
      List.of(
          new Age("Today", 0, 0, Tone.INFO),
          new Age("1 to 2 days", 1, 2, Tone.WARN),
          new Age("3 to 7 days", 3, 7, Tone.WARN),
          new Age("Over 7 days", 8, Long.MAX_VALUE, Tone.BAD));

  private record Age(String name, long fromDays, long toDays, Tone tone) {}

  private record Account(
      Nostro nostro,
      Optional<Reconciliation> books,
      List<NostroAccounts.Item> items,
      long manualPayIns) {}

  private record Difference(String side, Reconciliation.Line line) {}

  private final NostroAccounts accounts;
  private final PageClock clock;
  private final String memberPage;

  /**
   * @param memberPage name of the program's page of members
   */
  public TreasuryPages(NostroAccounts accounts, PageClock clock, String memberPage) {
    this.accounts = accounts;
    this.clock = clock;
    this.memberPage = memberPage;
  }

  private Account read(Nostro nostro) {
    return new Account(
        nostro,
        accounts.reconciliation(nostro),
        accounts.items(nostro),
        accounts.typedSince(nostro));
  }

  /** All accounts. */
  @Override
  public PageContent all() {
    List<Account> all = accounts.all().stream().map(this::read).toList();
    List<NostroAccounts.Item> items = all.stream().flatMap(one -> one.items().stream()).toList();
    List<OrderLine> orders = accounts.orders();
    PageContent page =
        new PageContent("Treasury", clock)
            .subtitle("Each nostro account on its latest statement, against the books.");
    all.forEach(one -> page.tasks(new BankTasks(accounts).of(one.nostro(), one.items())));
    page.tasks(new OrderSteps(accounts).tasks(orders));
    Table<Account> nostros =
        new Table<>("nostros", "Nostro accounts", all)
            .text("Account", one -> link(one.nostro()).over(one.nostro().bic()))
            .text("Statement", one -> one.books().map(b -> Cell.text(b.day())).orElse(Cell.EMPTY))
            .number("At the bank", one -> amount(one, Reconciliation::closing))
            .number("In the books", one -> amount(one, Reconciliation::ours))
            .number("Difference", one -> amount(one, books -> books.closing() - books.ours()))
            .number("Not yet available", one -> amount(one, TreasuryPages::forwardSum))
            .number(manualPayInsTitle(), this::manualPayIns);
    return page.row(
            nostros
                .number("Open items", one -> Cell.count(one.items().size()))
                .state("State", TreasuryPages::state)
                .orElse(
                    "No nostro account is loaded, so " + accounts.terms().withoutNostro() + '.'))
        .row(ages(items), states(orders))
        .rowIfAny(items(items))
        .row(orders(orders));
  }

  /** The open items whose id, cause or party contains a text. */
  public Table<?> findItems(SearchText text) {
    return items(
        accounts.all().stream()
            .flatMap(nostro -> accounts.items(nostro).stream())
            .filter(one -> text.isIn(one.item().name(), one.item().what(), party(one.item())))
            .toList());
  }

  /** The open and recent orders whose reference, name at the bank or UETR contains a text. */
  public Table<?> findOrders(SearchText text) {
    return orders(
        line -> text.isIn(line.order().payOut(), line.name().instruction(), line.name().uetr()));
  }

  private Table<OrderLine> orders(Predicate<OrderLine> isWanted) {
    return orders(accounts.orders().stream().filter(isWanted).toList());
  }

  /** One account. */
  @Override
  public PageContent one(String name) {
    Nostro nostro =
        accounts.all().stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow(() -> ConsolePage.notFound("nostro account " + name));
    Account account = read(nostro);
    String day = account.books().map(books -> "On " + books.day()).orElse("");
    Facts tiles =
        Facts.tiles()
            .add("At the bank", amount(account, Reconciliation::closing).over(day))
            .add("In the books", amount(account, Reconciliation::ours))
            .add("Difference", amount(account, books -> books.closing() - books.ours()))
            .add("Unexplained", amount(account, Reconciliation::unexplained))
            .add(manualPayInsTitle(), manualPayIns(account).over("Not yet on a statement"));
    return new PageContent("Nostro " + name, clock)
        .subtitle(
            "Account " + nostro.account() + " at " + nostro.bic() + ", in " + nostro.currency())
        .state(state(account))
        .tasks(new BankTasks(accounts).each(nostro, account.items()))
        .row(tiles.add("Open items", Cell.count(account.items().size())))
        .rowIfAny(differences(account))
        .rowIfAny(forward(account))
        .rowIfAny(items(account.items()))
        .row(orders(line -> line.order().nostro().name().equals(name)));
  }

  private Cell amount(Account account, ToLongFunction<Reconciliation> amount) {
    return account
        .books()
        .map(books -> accounts.money(amount.applyAsLong(books), books.currency()))
        .orElse(Cell.text("Unknown"));
  }

  private String manualPayInsTitle() {
    return accounts.terms().ownBank().isPresent() ? "Recorded funding" : "Manual pay-ins";
  }

  private Cell manualPayIns(Account account) {
    return accounts.money(account.manualPayIns(), account.nostro().currency());
  }

  private static Cell link(Nostro nostro) {
    return Cell.text(nostro.name()).to(Address.of(NAME, nostro.name()));
  }

  private static Cell state(Account account) {
    if (account.books().filter(books -> books.unexplained() != 0).isPresent()) {
      return Cell.badge("unexplained", Tone.BAD);
    }
    if (!account.items().isEmpty()) {
      return Cell.badge("open items", Tone.WARN);
    }
    if (account.books().isEmpty()) {
      return Cell.badge("no statement", Tone.PLAIN);
    }
    return account.books().get().isEven() && account.manualPayIns() == 0
        ? Cell.badge("reconciled", Tone.GOOD)
        : Cell.badge("in transit", Tone.INFO);
  }

  private Table<Difference> differences(Account account) {
    List<Difference> all = new ArrayList<>();
    for (Reconciliation books : account.books().stream().toList()) {
      books.onlyBank().forEach(line -> all.add(new Difference("only at the bank", line)));
      books.onlyLedger().forEach(line -> all.add(new Difference("only in the books", line)));
      books.inDoubt().forEach(line -> all.add(new Difference("in neither", line)));
    }
    return new Table<>("differences", "Why the balances differ", all)
        .text("Entry", one -> Cell.text(one.line().what()).over(one.line().name()))
        .number("Amount", one -> accounts.money(one.line().amount(), account.nostro().currency()))
        .state("Booked", one -> Cell.badge(one.side(), Tone.PLAIN));
  }

  private static long forwardSum(Reconciliation books) {
    return books.forward().stream().mapToLong(Reconciliation.Line::amount).sum();
  }

  private Table<Reconciliation.Line> forward(Account account) {
    List<Reconciliation.Line> lines =
        account.books().map(Reconciliation::forward).orElse(List.of());
    return new Table<>("forward", "Not yet available", lines)
        .text("Credit", one -> Cell.text(one.what()).over(one.name()))
        .number("Amount", one -> accounts.money(one.amount(), account.nostro().currency()));
  }

  private Bars ages(List<NostroAccounts.Item> items) {
    Bars bars =
        new Bars("Open items by age", "", "No item is open.")
            .means(Tone.INFO, "new")
            .means(Tone.WARN, "to resolve")
            .means(Tone.BAD, "overdue");
    for (Age age : items.isEmpty() ? List.<Age>of() : AGES) {
      long count =
          items.stream()
              .map(item -> item.ageDays(clock))
              .filter(days -> days >= age.fromDays() && days <= age.toDays())
              .count();
      bars.count(Cell.text(age.name()), count, age.tone());
    }
    return bars;
  }

  private static Bars states(List<OrderLine> orders) {
    Bars bars =
        new Bars("Payment orders by state", "", "No payment was ordered.")
            .means(Tone.GOOD, "paid")
            .means(Tone.INFO, "at the bank")
            .means(Tone.WARN, "waits for a person or the bank")
            .means(Tone.BAD, "not paid")
            .means(Tone.PLAIN, "ended by an operator");
    Map<String, List<OrderLine>> byState =
        orders.stream().collect(Collectors.groupingBy(line -> state(line).text()));
    for (String state : new TreeSet<>(byState.keySet())) {
      Cell label = Cell.text(state).to(Address.of(NAME, "orders.state", state));
      bars.count(label, byState.get(state).size(), state(byState.get(state).get(0)).tone());
    }
    return bars;
  }

  private static Cell state(OrderLine line) {
    Tone tone =
        switch (line.state()) {
          case "executed" -> Tone.GOOD;
          case "rejected", "returned" -> Tone.BAD;
          case "withdrawn" -> Tone.PLAIN;
          default -> line.isOpen() ? Tone.WARN : Tone.INFO;
        };
    return Cell.badge(line.state(), tone);
  }

  private Table<NostroAccounts.Item> items(List<NostroAccounts.Item> items) {
    return new Table<>(
            "items",
            "Open items",
            items.stream().sorted(Comparator.comparing(one -> one.item().day())).toList())
        .text("Item", one -> Cell.text(one.item().name()).over(one.item().day().toString()))
        .text("Account", one -> link(one.nostro()))
        .text("Cause", one -> Cell.text(one.item().what()).over(party(one.item())))
        .text("Resolved by", one -> Cell.text("bank " + one.item().commands()))
        .number("Age in days", one -> Cell.count(one.ageDays(clock)))
        .number("Amount", one -> accounts.money(one.item().shownAmount(), one.nostro().currency()))
        .state(
            "Kind",
            one ->
                Cell.badge(one.item().kind().name(), one.item().isAlarm() ? Tone.BAD : Tone.WARN));
  }

  private static String party(OpenItem item) {
    return Stream.of(item.party().name(), item.party().account(), item.text())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private Table<OrderLine> orders(List<OrderLine> orders) {
    return new Table<>("orders", "Payment orders", orders)
        .text("Reference", line -> Cell.text(line.order().reference()).over(line.remark()))
        .text("At the bank", line -> Cell.text(line.name().instruction()))
        .text("Payee", line -> payee(line.order()))
        .text("Account", line -> link(line.order().nostro()))
        .text("Ordered", line -> clock.at(Instant.ofEpochSecond(0, line.timeNs())))
        .number("Amount", line -> OrderSteps.amount(line.order()))
        .state("State", TreasuryPages::state)
        .rowsPerPage(10)
        .orElse("No payment was ordered.");
  }

  private Cell payee(PaymentOrder order) {
    String member = order.payee().member();
    return order.isToPayer()
        ? Cell.text(order.payee().account())
        : Cell.text(member).to(Address.of(memberPage, member));
  }
}

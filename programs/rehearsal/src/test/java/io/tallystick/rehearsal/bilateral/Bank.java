package io.tallystick.rehearsal.bilateral;

import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankBooking.Kind;
import io.tallystick.nostro.simulator.BankBooking.Names;
import io.tallystick.nostro.simulator.CamtFile;
import io.tallystick.nostro.simulator.PacsFile;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The bank that keeps all nostro accounts. Its own book is the truth about cash. */
final class Bank {
  private final World world;
  private final Dice dice;
  private final Map<String, Site> sites;
  private final Map<String, Account> accounts = new TreeMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final List<Order> orders = new ArrayList<>();

  /** Scripted banks' payments that it can still reverse. */
  private final List<Entry> reversible = new ArrayList<>();

  /** The credits of orders, on the other desk's account. */
  private final Map<Order, Entry> credits = new HashMap<>();

  /**
   * An entry with the truth behind it.
   *
   * @param owner the bank whose money it is
   */
  private record Entry(Account account, BankBooking booking, String owner) {}

  private static final class Account {
    final Site site;
    final Currency currency;
    final SimulatedBank book;
    final List<BankBooking> unannounced = new ArrayList<>();
    Optional<LocalDate> unstated = Optional.empty();
    int statements;

    Account(Site site, Currency currency) {
      this.site = site;
      this.currency = currency;
      this.book =
          new SimulatedBank(
              new Nostro(
                  site.name + currency,
                  currency.name(),
                  Nostro.Use.FX,
                  Tables.NOSTRO_BIC,
                  Market.account(site.name, currency),
                  Market.bic(site.name),
                  "",
                  ZoneOffset.UTC,
                  Market.FIRST_DAY,
                  0));
    }
  }

  Bank(World world, Map<String, Site> sites) {
    this.world = world;
    this.dice = world.newDice("bank");
    this.sites = sites;
  }

  private Account account(String desk, Currency currency) {
    return accounts.computeIfAbsent(desk + currency, any -> new Account(sites.get(desk), currency));
  }

  /** Takes an order. It ignores a copy only if that is marked as one. */
  void take(Order order) {
    List<Order> same =
        ordersOf(order.payer).filter(one -> one.payOut().equals(order.payOut())).toList();
    if (order.isPossibleDuplicate && same.stream().anyMatch(one -> one.names.equals(order.names))) {
      world.log("bank ignores a copy of %s", order);
      same.forEach(one -> one.copiedNs = sites.get(order.payer).ledger.newestNs());
      return;
    }
    world.log("bank receives %s", order);
    Check.PAID_ONCE.that(same.stream().noneMatch(Order::stands), "the bank has %s twice", order);
    orders.add(order);
  }

  /** Credits a scripted bank's payment, or a desk's own funding. Some name no payer. */
  void receive(String payer, String desk, Currency currency, long amount, String reference) {
    Counterparty party =
        dice.fault(12) ? new Counterparty("BRANCH", "", "A branch") : party(payer, currency);
    Entry credit =
        book(
            account(desk, currency),
            payer,
            amount,
            Kind.PAYMENT,
            Names.NONE,
            party,
            (reference + " e" + world.nextSerial()).strip());
    if (!payer.equals(desk)) {
      reversible.add(credit);
    }
  }

  private static Counterparty party(String bank, Currency currency) {
    return new Counterparty(Market.account(bank, currency), Market.bic(bank), "");
  }

  private Entry book(
      Account account,
      String owner,
      long signed,
      Kind kind,
      Names names,
      Counterparty party,
      String text) {
    BankBooking booking =
        account.book.book(account.book.draft(world.today(), signed, kind, names, party, text));
    account.unannounced.add(booking);
    account.unstated = Optional.of(world.today());
    entries.add(new Entry(account, booking, owner));
    world.log(
        "bank books %s on %s%s: %s of %s, \"%s\"",
        account.currency.decimal(signed), account.site.name, account.currency, kind, owner, text);
    return entries.get(entries.size() - 1);
  }

  /** Sends the statements of a day that has ended. */
  void endDay() {
    for (Account account : accounts.values()) {
      account
          .unstated
          .filter(world.today()::isAfter)
          .ifPresent(
              day -> {
                account.unstated = Optional.empty();
                account.unannounced.clear();
                send(
                    account.site,
                    file ->
                        CamtFile.statement(
                            file, account.book, ++account.statements, day, account.currency.scale));
              });
    }
  }

  /** Executes the orders that are due, takes payments back, and sends notices. */
  void act() {
    for (Order order : orders) {
      if (order.state == Order.State.RECEIVED
          && !order.date.isAfter(world.today())
          && !dice.fault(15)) {
        execute(order);
      }
    }
    if (dice.fault(5)) {
      takeAnyBack();
    }
    for (Account account : accounts.values()) {
      if (!account.unannounced.isEmpty() && !dice.fault(20)) {
        send(
            account.site,
            file ->
                CamtFile.notices(
                    file,
                    account.book,
                    world.nextSerial(),
                    account.unannounced,
                    account.currency.scale,
                    true));
        account.unannounced.clear();
      }
    }
  }

  private void execute(Order order) {
    if (dice.fault(10)) {
      order.state = Order.State.REJECTED;
      world.log("bank rejects %s", order);
      answer(order, "RJCT", 0);
      return;
    }
    order.state = Order.State.PAID;
    String text = order.names.endToEndId();
    book(
        account(order.payer, order.currency),
        order.payee,
        -order.amount,
        Kind.PAYMENT,
        order.names,
        party(order.payee, order.currency),
        text);
    if (dice.fault(7)) {
      giveBack(order);
    } else if (sites.containsKey(order.payee)) {
      credits.put(
          order,
          book(
              account(order.payee, order.currency),
              order.payer,
              order.amount,
              Kind.PAYMENT,
              order.names,
              party(order.payer, order.currency),
              text));
    }
  }

  /** Returns an order that it has paid, or reverses a scripted bank's credit. */
  void takeAnyBack() {
    List<Order> paid = orders.stream().filter(order -> order.state == Order.State.PAID).toList();
    if (!reversible.isEmpty() && dice.chance(50)) {
      reverse(reversible.remove(dice.below(reversible.size())));
    } else if (!paid.isEmpty()) {
      giveBack(dice.anyOf(paid));
    }
  }

  private void reverse(Entry credit) {
    book(
        credit.account,
        credit.owner,
        -credit.booking.amount(),
        Kind.REVERSAL,
        new Names(credit.booking.reference(), "", ""),
        credit.booking.party(),
        "e" + world.nextSerial());
  }

  private void giveBack(Order order) {
    order.state = Order.State.RETURNED;
    Optional.ofNullable(credits.get(order)).ifPresent(this::reverse);
    long charges = dice.chance(50) ? 0 : Math.min(order.amount / 2, 1 + dice.below(1_500));
    sites
        .get(order.payer)
        .relations
        .get(order.payee)
        .lost
        .merge(order.currency, charges, Long::sum);
    book(
        account(order.payer, order.currency),
        order.payee,
        order.amount - charges,
        Kind.RETURN,
        order.names,
        party(order.payee, order.currency),
        "e" + world.nextSerial());
    if (dice.chance(40)) {
      answer(order, "", charges);
    }
  }

  private void answer(Order order, String status, long charges) {
    Instruction payee =
        new Instruction(
            order.payee, order.currency.name(), Market.bic(order.payee), "", order.payeeAccount);
    Account account = account(order.payer, order.currency);
    PaymentOrder original =
        new PaymentOrder(
            order.amount,
            order.currency.scale,
            order.names.endToEndId(),
            payee,
            account.book.nostro());
    OrderName name = new OrderName(order.names.instruction(), order.names.uetr(), 0);
    send(
        account.site,
        file -> PacsFile.write(file, new BankAnswer(original, name, status, "AC04", charges)));
  }

  private interface Writer {
    void write(Path file) throws IOException;
  }

  private void send(Site site, Writer writer) {
    site.postOfBank(
        World.io(
            () -> {
              Path file = world.newFile(".xml");
              writer.write(file);
              return file;
            }));
  }

  Stream<Order> ordersOf(String desk) {
    return orders.stream().filter(order -> order.payer.equals(desk));
  }

  /** A desk's pay-outs that it has rejected, and whose copy it has ignored. */
  List<Order> ignoredAfterRejection(String desk) {
    return ordersOf(desk)
        .filter(order -> order.copiedNs > 0 && hasRejectedAll(desk, order.payOut()))
        .toList();
  }

  /** Whether it has rejected every order that it has received for a pay-out. */
  boolean hasRejectedAll(String desk, String payOut) {
    return ordersOf(desk)
        .filter(order -> order.payOut().equals(payOut))
        .allMatch(order -> order.state == Order.State.REJECTED);
  }

  /** Whether it has decided all orders of a desk, and has sent a report of every entry. */
  boolean hasReported(String desk) {
    return ordersOf(desk).noneMatch(order -> order.state == Order.State.RECEIVED)
        && accounts.values().stream()
            .allMatch(one -> !one.site.name.equals(desk) || one.unannounced.isEmpty());
  }

  /** Whether every entry is in a statement. */
  boolean hasStated() {
    return accounts.values().stream().allMatch(one -> one.unstated.isEmpty());
  }

  boolean hasEntries(String desk, Currency currency) {
    return entries(desk, currency).findAny().isPresent();
  }

  private Stream<Entry> entries(String desk, Currency currency) {
    return entries.stream()
        .filter(one -> one.account.site.name.equals(desk) && one.account.currency == currency);
  }

  /** Minor units that a desk's account has received from a bank, less what it has paid to it. */
  long cash(String desk, String other, Currency currency) {
    return entries(desk, currency)
        .filter(one -> one.owner.equals(other))
        .mapToLong(one -> one.booking.signed())
        .sum();
  }

  /** Tells a desk whose money an entry is. */
  Optional<String> owner(String desk, Currency currency, OpenItem item) {
    return entries(desk, currency)
        .filter(
            one ->
                one.booking.signed() == item.amount() && item.text().endsWith(one.booking.text()))
        .map(Entry::owner)
        .findFirst();
  }
}

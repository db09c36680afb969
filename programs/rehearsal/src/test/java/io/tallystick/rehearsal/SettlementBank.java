package io.tallystick.rehearsal;

import io.tallystick.nostro.table.Nostro;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The bank that keeps the accounts of cards and desk. It receives every order that they write. */
final class SettlementBank {
  final List<BankAccount> accounts = new ArrayList<>();
  private final World world;
  private final Dice dice;
  private final Set<Path> received = new HashSet<>();

  SettlementBank(World world) {
    this.world = world;
    this.dice = world.newDice("bank");
    for (String currency : Program.CARDS.currencies) {
      // Collateral is in euros, and its draws are matched with statements.
      boolean isListed = currency.equals("EUR") || dice.chance(75);
      accounts.add(
          new BankAccount(world, Program.CARDS, currency, Nostro.Use.SETTLEMENT, isListed));
    }
    accounts.add(new BankAccount(world, Program.CARDS, "EUR", Nostro.Use.COLLATERAL, true));
    for (String currency : Program.FX.currencies) {
      accounts.add(new BankAccount(world, Program.FX, currency, Nostro.Use.FX, dice.chance(85)));
    }
  }

  /** The account for pay-ins and pay-outs in a currency. */
  BankAccount account(String currency) {
    return in(currency).findFirst().orElseThrow();
  }

  BankAccount collateral() {
    return accounts.stream().filter(BankAccount::isForCollateral).findFirst().orElseThrow();
  }

  Stream<BankAccount> in(String currency) {
    return accounts.stream().filter(account -> account.currency().equals(currency));
  }

  Stream<BankOrder> orders() {
    return accounts.stream().flatMap(account -> account.orders.stream());
  }

  Optional<BankEntry> entry(String name) {
    return accounts.stream()
        .flatMap(account -> account.entries.stream())
        .filter(entry -> entry.name().equals(name))
        .findFirst();
  }

  /** What a member has paid in a currency, less what it has received. */
  long netPaidBy(String member, String currency) {
    return in(currency).mapToLong(account -> account.netPaidBy(member)).sum();
  }

  /** Takes new orders from the programs' folders. A file that is written again is a duplicate. */
  void observe() {
    accounts.forEach(BankAccount::noteLoaded);
    for (Program program : List.of(Program.CARDS, Program.FX)) {
      for (String folder : List.of("bank/out", "payments")) {
        World.files(world.path(program, folder), ".xml").stream()
            .filter(received::add)
            .map(BankOrder::new)
            .sorted(Comparator.comparing(order -> order.created))
            .forEach(this::receive);
      }
    }
  }

  private void receive(BankOrder order) {
    BankAccount account =
        in(order.currency)
            .filter(one -> one.nostro().account().equals(order.payingAccount))
            .findFirst()
            .orElse(account(order.currency));
    account.orders.add(order);
    world.log("bank receives %s", order);
    long cash = account.cashAfter(order);
    Check.CASH_IS_THERE.that(
        cash >= 0, "%s overdraws %s by %s", order, account.nostro().name(), Scheme.decimal(-cash));
  }

  /** Executes orders, does what nobody has asked for, and lets files arrive. */
  void act() {
    for (BankAccount account : accounts) {
      account.execute();
      if (account.isListed && !account.isForCollateral()) {
        surprise(account);
      }
      account.deliver(false);
    }
  }

  private void surprise(BankAccount account) {
    if (dice.fault(2)) {
      account.charge(100 + dice.below(3_000));
    }
    if (dice.fault(1)) {
      account.receiveStray(100 + dice.below(500_000));
    }
    List<BankEntry> reversible =
        account.entries.stream()
            .filter(entry -> Scheme.MEMBERS.stream().anyMatch(entry::isPaymentOf))
            .filter(entry -> entry.booking.day().plusDays(3).isAfter(world.today()))
            .toList();
    if (!reversible.isEmpty() && dice.fault(4)) {
      account.reverse(dice.anyOf(reversible));
    }
  }

  void endDay() {
    accounts.forEach(BankAccount::state);
    accounts.forEach(account -> account.deliver(false));
  }

  boolean isReported() {
    return accounts.stream().allMatch(BankAccount::isReported);
  }
}

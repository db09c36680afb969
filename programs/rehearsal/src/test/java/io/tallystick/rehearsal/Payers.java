package io.tallystick.rehearsal;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How the members pay. Each has one temper for cards and one for the desk. */
final class Payers {
  private final World world;
  private final Dice dice;
  private final SettlementBank bank;
  private final Map<String, Temper> tempers = new HashMap<>();
  private final Set<Path> paidNotices = new HashSet<>();
  private final Set<List<String>> fundedNets = new HashSet<>();

  /** All but {@code NEVER} pay in full once the faults have stopped. */
  private enum Temper {
    PROMPT,
    LATE,
    IN_PART,
    NEVER,
    /** Funds each net of the desk once, at any time before the close, and ignores reminders. */
    ONCE
  }

  Payers(World world, SettlementBank bank, Scheme scheme) {
    this.world = world;
    this.dice = world.newDice("payers");
    this.bank = bank;
    for (Program program : List.of(Program.CARDS, Program.FX)) {
      for (String member : Scheme.MEMBERS) {
        Temper temper = program == Program.FX && scheme.isPrefunded ? Temper.ONCE : anyTemper();
        tempers.put(program + member, temper);
        world.log("%s pays %s: %s", member, program.word(), temper);
      }
    }
  }

  private Temper anyTemper() {
    return dice.chance(59)
        ? Temper.PROMPT
        : dice.anyOf(List.of(Temper.LATE, Temper.IN_PART, Temper.NEVER));
  }

  private Temper temper(Program program, String member) {
    return tempers.getOrDefault(program + member, Temper.PROMPT);
  }

  boolean neverPays(Program program, String member) {
    return temper(program, member) == Temper.NEVER;
  }

  /** Members read their funding notices and dues. */
  void act() {
    for (String member : Scheme.MEMBERS) {
      for (Path file : World.files(world.path(Program.CARDS, "out/" + member), ".funding.csv")) {
        if (!paidNotices.contains(file)) {
          Map<String, String> notice = World.rows(file).get(0);
          if (pay(member, notice.get("currency"), Scheme.minorUnits(notice.get("amount")))) {
            paidNotices.add(file);
          }
        }
      }
      for (Map<String, String> due :
          World.rows(world.path(Program.FX, "out/" + member + "/dues.csv"))) {
        if (!LocalDate.parse(due.get("value_date")).isAfter(world.today())) {
          fund(member, due);
        }
      }
    }
  }

  private void fund(String member, Map<String, String> due) {
    String currency = due.get("currency");
    long amount = Scheme.minorUnits(due.get("due"));
    if (!paysOnce(Program.FX, member)) {
      remind(member, currency, amount);
      return;
    }
    boolean waits = amount > 0 && world.timeOfDay().isBefore(LocalTime.NOON) && dice.chance(60);
    if (!waits
        && fundedNets.add(List.of(member, currency, due.get("value_date"), due.get("net")))) {
      pay(member, currency, amount);
    }
  }

  private boolean paysOnce(Program program, String member) {
    return temper(program, member) == Temper.ONCE && !world.isCalm();
  }

  /** Asks a member for an amount. It deducts its payments that the program cannot know yet. */
  void remind(String member, String currency, long missing) {
    BankAccount account = bank.account(currency);
    if (paysOnce(account.program, member)) {
      return;
    }
    long underWay =
        account.entries.stream()
            .filter(entry -> entry.isPaymentOf(member))
            .filter(
                entry ->
                    !entry.booking.valueDay().isBefore(world.today()) || !isKnown(account, entry))
            .mapToLong(BankEntry::amount)
            .sum();
    long amount = missing - underWay;
    if (member.equals(Scheme.NETWORK) && account.program == Program.FX) {
      // The desk has no pay-out to the network, so it pays no more than the charges.
      amount = Math.min(amount, account.charges() - account.netPaidBy(member));
    }
    pay(member, currency, amount);
  }

  private static boolean isKnown(BankAccount account, BankEntry entry) {
    return account.isListed ? !entry.loaded.equals(Instant.MAX) : entry.isTyped;
  }

  /** Returns whether the member has paid anything. */
  private boolean pay(String member, String currency, long amount) {
    BankAccount account = bank.account(currency);
    long paid =
        switch (temper(account.program, member)) {
          case PROMPT, ONCE -> amount;
          case LATE -> dice.fault(88) ? 0 : amount;
          case IN_PART -> world.isCalm() ? amount : amount / (2 + dice.below(8));
          case NEVER -> 0;
        };
    if (paid > 0) {
      account.receive(member, paid);
    }
    return paid > 0;
  }

  /**
   * What members pay before anybody asks: collateral, funds, and the margin that lets trades
   * settle.
   */
  void deposit() {
    for (String member : Scheme.MEMBERS) {
      if (dice.chance(35)) {
        bank.collateral().receive(member, 1_000 + dice.below(60_000));
      }
      if (temper(Program.CARDS, member) == Temper.PROMPT && dice.chance(40)) {
        bank.account("GBP").receive(member, 50_000 + dice.below(100_000));
      }
      if (temper(Program.FX, member) != Temper.PROMPT && dice.chance(80)) {
        bank.account(dice.anyOf(Program.FX.currencies))
            .receive(member, 200_000 + dice.below(400_000));
      }
    }
  }
}

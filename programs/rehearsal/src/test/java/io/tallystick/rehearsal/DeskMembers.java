package io.tallystick.rehearsal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/** The banks that trade at the desk, and pay each other through the queue. */
final class DeskMembers {
  static final String QUEUE_CURRENCY = Program.QUEUE.currencies.get(0);

  private final World world;
  private final Dice dice;
  private final Office office;
  private final List<Trade> trades = new ArrayList<>();
  private final Map<String, String> states = new HashMap<>();

  /** Commands of the queue that wait for their approval. */
  private final List<String> submissions = new ArrayList<>();

  /** A purchase of SGD against HKD, in minor units. */
  record Trade(String id, String buyer, String seller, long sgd, long hkd, LocalDate valueDate) {
    /** What it brings a bank in a currency; negative for what the bank pays. */
    long net(String bank, String currency) {
      long ofBuyer = currency.equals("SGD") ? sgd : -hkd;
      return bank.equals(buyer) ? ofBuyer : bank.equals(seller) ? -ofBuyer : 0;
    }

    boolean isBetween(String one, String other) {
      return net(one, "SGD") != 0 && net(other, "SGD") != 0;
    }
  }

  DeskMembers(World world, Office office) {
    this.world = world;
    this.dice = world.newDice("desk members");
    this.office = office;
  }

  /** Concludes a few trades near the table's rate, for today or tomorrow. Some are tiny. */
  void trade() {
    for (int count = 1 + dice.below(3); count > 0; count--) {
      List<String> banks = new ArrayList<>(Scheme.MEMBERS);
      dice.shuffle(banks);
      long sgd = 100L * (1 + dice.below(dice.chance(15) ? 100 : 20_000));
      conclude(banks.get(0), banks.get(1), sgd, world.today().plusDays(dice.chance(75) ? 0 : 1));
    }
  }

  /** After the close, banks sell balances whose pay-outs may still wait, for the next weekday. */
  void spend(ToLongBiFunction<String, String> balances) {
    LocalDate next = world.today().plusDays(1);
    while (World.isWeekend(next)) {
      next = next.plusDays(1);
    }
    for (String bank : Scheme.MEMBERS) {
      for (String currency : Program.FX.currencies) {
        long worth =
            Scheme.value(balances.applyAsLong(bank, currency), currency) / Scheme.HKD_PER_SGD;
        if (worth >= 1_000 && dice.chance(25)) {
          String other =
              dice.anyOf(Scheme.MEMBERS.stream().filter(one -> !one.equals(bank)).toList());
          long sgd = worth / 200 * (1 + dice.below(3)) * 100;
          boolean buys = currency.equals("HKD");
          conclude(buys ? bank : other, buys ? other : bank, sgd, next);
        }
      }
    }
  }

  void conclude(String buyer, String seller, long sgd, LocalDate valueDate) {
    long hkd = sgd / 100 * (100 * Scheme.HKD_PER_SGD - 3 + dice.below(7));
    Trade trade = new Trade("T" + world.nextSerial(), buyer, seller, sgd, hkd, valueDate);
    trades.add(trade);
    world.log("%s", trade);
    report(trade, buyer, seller, "buy");
    report(trade, seller, buyer, "sell");
  }

  private void report(Trade trade, String party, String other, String side) {
    world.write(
        world.path(Program.FX, "in/" + party + '/' + trade.id + ".csv"),
        "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
            + String.join(
                ",",
                trade.id,
                party,
                other,
                side,
                "SGD,HKD",
                Scheme.decimal(trade.sgd),
                Scheme.decimal(trade.hkd),
                Scheme.decimal(trade.hkd * 100 / trade.sgd),
                world.today().toString(),
                trade.valueDate.toString())
            + '\n');
  }

  /** The trades that the desk has reported to their banks as settled. */
  List<Trade> settled() {
    readReports();
    return reportedAs("SETTLED");
  }

  /** Each buyer reads the states of its trades until they have ended. */
  void readReports() {
    for (String bank : unfinished().map(Trade::buyer).distinct().toList()) {
      World.rows(world.path(Program.FX, "out/" + bank + "/trades.csv"))
          .forEach(row -> states.put(row.get("trade_id"), row.get("state")));
    }
  }

  List<Trade> reportedAs(String... wanted) {
    return trades.stream().filter(trade -> List.of(wanted).contains(state(trade))).toList();
  }

  /** The most that a bank's open trades can take from its balance, in minor units. */
  long stillToPay(String bank, String currency) {
    return unfinished().mapToLong(trade -> Math.max(0, -trade.net(bank, currency))).sum();
  }

  private Stream<Trade> unfinished() {
    return reportedAs("", "ALLEGED", "MATCHED").stream();
  }

  private String state(Trade trade) {
    return states.getOrDefault(trade.id, "");
  }

  /** One command of the queue. Its pay-ins have no bank, so the ledger is their only record. */
  void useQueue() {
    submissions.removeIf(command -> !office.run("%s", command).asksForRepeat());
    List<String> banks = new ArrayList<>(Scheme.MEMBERS);
    dice.shuffle(banks);
    String payer = banks.get(0);
    String money = QUEUE_CURRENCY + ' ' + Scheme.decimal(1_000 + dice.below(9_000));
    int reference = world.nextSerial();
    switch (dice.below(6)) {
      case 0 -> office.run("queue run");
      case 1, 2 -> office.run("queue pay-out %s %s --reference q%d", payer, money, reference);
      default ->
          submit(
              "queue submit %s %s %s --reference q%d"
                  .formatted(payer, banks.get(1), money, reference));
    }
  }

  private void submit(String command) {
    if (office.run("%s", command).asksForRepeat()) {
      submissions.add(command);
    }
  }

  void fundQueue() {
    for (String bank : Scheme.MEMBERS) {
      if (dice.chance(60)) {
        office.run("queue pay-in %s %s 150.00 --reference first", bank, QUEUE_CURRENCY);
      }
    }
    world.ledger.approveAll();
  }

  /** Ends the payments that still wait. */
  void cancelQueued() {
    List<String> names = office.query("queue list").findValuesAsText("payment");
    if (!names.isEmpty()) {
      office.run("queue cancel %s", String.join(" ", names));
    }
  }
}

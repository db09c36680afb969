package io.tallystick.rehearsal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The banks that trade at the desk, and pay each other through the queue. */
final class DeskMembers {
  static final String QUEUE_CURRENCY = Program.QUEUE.currencies.get(0);

  private final World world;
  private final Office office;
  private final List<Trade> trades = new ArrayList<>();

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
    this.office = office;
  }

  /** Concludes a few trades near the table's rate, for today or tomorrow. Some are tiny. */
  void trade() {
    for (int count = 1 + world.random.nextInt(3); count > 0; count--) {
      List<String> banks = new ArrayList<>(Scheme.MEMBERS);
      Collections.shuffle(banks, world.random);
      long sgd = 100L * (1 + world.random.nextInt(world.chance(15) ? 100 : 20_000));
      long hkd = sgd / 100 * (100 * Scheme.HKD_PER_SGD - 3 + world.random.nextInt(7));
      LocalDate valueDate = world.today().plusDays(world.chance(75) ? 0 : 1);
      Trade trade =
          new Trade("T" + world.nextSerial(), banks.get(0), banks.get(1), sgd, hkd, valueDate);
      trades.add(trade);
      world.log("%s", trade);
      report(trade, trade.buyer, trade.seller, "buy");
      report(trade, trade.seller, trade.buyer, "sell");
    }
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
    Set<String> ids =
        Scheme.MEMBERS.stream()
            .flatMap(
                bank -> World.rows(world.path(Program.FX, "out/" + bank + "/trades.csv")).stream())
            .filter(row -> row.get("state").equals("SETTLED"))
            .map(row -> row.get("trade_id"))
            .collect(Collectors.toSet());
    return trades.stream().filter(trade -> ids.contains(trade.id)).toList();
  }

  /** One command of the queue. Its pay-ins have no bank, so the ledger is their only record. */
  void useQueue() {
    List<String> banks = new ArrayList<>(Scheme.MEMBERS);
    Collections.shuffle(banks, world.random);
    String payer = banks.get(0);
    String money = QUEUE_CURRENCY + ' ' + Scheme.decimal(1_000 + world.random.nextInt(9_000));
    int reference = world.nextSerial();
    switch (world.random.nextInt(6)) {
      case 0 -> office.run("queue run");
      case 1, 2 -> office.run("queue pay-out %s %s --reference q%d", payer, money, reference);
      default ->
          office.run(
              "queue submit %s %s %s --reference q%d", payer, banks.get(1), money, reference);
    }
  }

  void fundQueue() {
    for (String bank : Scheme.MEMBERS) {
      if (world.chance(60)) {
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

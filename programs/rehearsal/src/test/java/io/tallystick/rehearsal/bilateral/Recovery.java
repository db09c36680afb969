package io.tallystick.rehearsal.bilateral;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.rehearsal.Dice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Loses the tail of a desk's ledger, and then takes the steps of the guides in their order. */
final class Recovery {
  private final World world;
  private final Dice dice;
  private final Site site;
  private final Bank bank;
  private final Dealers dealers;

  /** Times in nanoseconds that lie between two batches of the ledger. */
  private final NavigableSet<Long> marks = new TreeSet<>();

  Recovery(World world, Site site, Bank bank, Dealers dealers) {
    this.world = world;
    this.dice = world.newDice("recovery " + site.name);
    this.site = site;
    this.bank = bank;
    this.dealers = dealers;
  }

  /** Makes the ledger's present state one to which it can be recovered. */
  void mark() {
    marks.add(site.ledger.newestNs());
  }

  void happen() {
    List<Long> recent =
        marks.descendingSet().stream().limit(dice.anyOf(List.of(6, 20, 50))).toList();
    long keptNs = dice.anyOf(recent);
    boolean hasList = dice.chance(50);
    boolean hasFiles = dice.chance(50);
    world.log(
        "%s is recovered to %s, %s the node's list, %s its order files",
        site.name,
        Instant.ofEpochSecond(0, keptNs),
        hasList ? "with" : "without",
        hasFiles ? "with" : "without");
    if (!hasFiles) {
      site.sendOrders();
    }
    site.auditor.read();
    site.ledger.recover(keptNs, hasList ? Long.MAX_VALUE : keptNs);
    site.machine.restart();
    site.approver.forgetAfter(keptNs);
    site.auditor.recount();
    site.mayHaveItems = true;
    takeStock(hasFiles ? site.sentOrders : Map.of());
    if (dice.chance(50)) {
      site.machine.serve();
    }
    site.importSince(keptNs);
    dealers.compare(site.name);
  }

  /** Steps 1 and 2, in a folder that still has these files although they were sent. */
  private void takeStock(Map<Path, String> sent) {
    List<Path> copies = sent.keySet().stream().filter(file -> !Files.exists(file)).toList();
    copies.forEach(file -> World.io(() -> Files.writeString(file, sent.get(file))));
    site.machine.command("bank import");
    copies.forEach(file -> World.io(() -> Files.deleteIfExists(file)));
  }

  /**
   * Steps 3 to 5. Returns the number of pay-outs that wait for a decision.
   *
   * @param items the open items of the nostro accounts
   */
  int proceed(List<OpenItem> items) {
    if (site.ledger.lastRestore().isEmpty()) {
      return 0;
    }
    boolean isHeld = site.ledger.holdsPayOuts();
    if (isHeld && !(bank.hasReported(site.name) && site.hasReadAll())) {
      return 1;
    }
    Machine.Life server = site.machine.server();
    ForgottenPayOuts payOuts = OrderBook.of(server.money).forgotten().payOuts();
    payOuts.read();
    List<Undecided> undecided = payOuts.undecided();
    for (Undecided one : undecided) {
      boolean isPaid =
          one.reason().isDebited()
              || bank.ordersOf(site.name)
                  .anyMatch(order -> order.stands() && order.payOut().equals(one.terms().key()));
      // The debit of a paid order is assigned before its withdrawal.
      if (!(isPaid && items.stream().anyMatch(item -> item.kind() == ItemKind.UNIDENTIFIED))
          && !dice.fault(30)) {
        site.machine.perform(
            "bank order " + (isPaid ? "withdraw " : "release ") + one.terms().key(),
            life -> decide(life, one, isPaid));
      }
    }
    if (isHeld) {
      world.log("%s $ pay-out resume", site.name);
      site.ledger.confirmRestore();
    }
    return undecided.size();
  }

  private static PaymentOutcome decide(Machine.Life life, Undecided payOut, boolean isPaid) {
    OrderBook.of(life.money).forgotten().payOuts().update();
    ForgottenDecisions decisions = new ForgottenDecisions(life.money, life.rules.banks());
    return isPaid ? decisions.withdraw(payOut, "clerk") : decisions.release(List.of(payOut));
  }
}

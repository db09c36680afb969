package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.Decisions;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The operator of a desk. She picks among the remedies that the tasks offer, but asserts no outside
 * fact that is untrue.
 */
final class Clerk {
  /** Minor units of one funding: more than any payable. */
  private static final long FUNDING = 9_000_000;

  private final World world;
  private final Dice dice;
  private final Site site;
  private final Bank bank;
  private final Dealers dealers;
  private final Map<String, Site> sites;

  /** The matters on which she has acted in this turn. One step often ends several tasks. */
  private final Set<String> handled = new HashSet<>();

  /** The bank's answers on unidentified entries, by their names. */
  private final Map<String, String> owners = new HashMap<>();

  Clerk(World world, Site site, Bank bank, Dealers dealers, Map<String, Site> sites) {
    this.world = world;
    this.dice = world.newDice("clerk " + site.name);
    this.site = site;
    this.bank = bank;
    this.dealers = dealers;
    this.sites = sites;
  }

  void act(List<BilateralTask> tasks) {
    handled.clear();
    for (BilateralTask task : tasks) {
      if (task.code().equals("nostro_short")) {
        fund(Currency.valueOf(task.subject().substring(0, 3)));
      }
      List<BilateralTask.Remedy> sound =
          task.remedies().stream().filter(one -> isSound(task, one.words(), tasks)).toList();
      if (!sound.isEmpty()
          && (world.isCalm() || dice.chance(eagerness(task)))
          && handled.add(matter(task))) {
        perform(
            world.isCalm() || dice.chance(60) ? sound.get(0).words() : dice.anyOf(sound).words());
      }
    }
    if (dice.fault(6)) {
      voidAny();
    }
    if (dice.fault(4)) {
      perform(List.of("fx", "payment", "stop", dice.anyOf(Market.others(site.name))));
    }
  }

  /** In percent. She leaves time for the messages and receipts that would end a task. */
  private static int eagerness(BilateralTask task) {
    return task.code().matches("order_ended|request_declined|receipt_unapplied|net_differs")
        ? 60
        : 25;
  }

  private String matter(BilateralTask task) {
    if (task.code().equals("receipt_unapplied")) {
      return task.counterparty() + item(task).currency();
    }
    return task.code() + task.subject();
  }

  private void fund(Currency currency) {
    if (site.hasReadAll() && bank.hasReported(site.name) && handled.add(currency.name())) {
      bank.receive(site.name, site.name, currency, FUNDING, "");
    }
  }

  private boolean isSound(BilateralTask task, List<String> words, List<BilateralTask> tasks) {
    Relation relation = site.relations.get(task.counterparty());
    return switch (words.get(1) + ' ' + words.get(2)) {
      case "trade affirm" -> isRight(side(words.get(3))) && !isInCls(words.get(3));
      case "trade accept" -> !isInCls(words.get(3));
      case "trade route" -> words.get(4).equals(isInCls(words.get(3)) ? "cls" : "here");
      case "fixing set-off", "bank order" -> false; // Its banks answer neither.
      case "receipt confirm" -> isOwner(task.counterparty(), task);
      case "receipt dismiss" -> isOwner(site.name, task);
      case "receipt apply" -> isOwner(FixingName.parse(words.get(4)).counterparty(), task);
      case "trade amend" ->
          !isRight(side(words.get(3)))
              && truth(side(words.get(3)))
                  .equals(Optional.of(Terms.Legs.of(side(words.get(5))).mirrored()));
      case "trade cancel" -> isUnreal(side(words.get(3)));
      case "fixing agree", "fixing void", "payment resume", "refusal dismiss" -> true;
      case "fixing pay", "fixing release", "payment request" ->
          !relation.isInDefault || !world.isCalm();
      case "fixing write-off" -> {
        Amount open =
            desk()
                .settlements()
                .get(FixingName.parse(words.get(3)))
                .leg(words.get(4))
                .orElseThrow()
                .open();
        yield relation.isInDefault || (open.minor() > 0 && isLost(task.counterparty(), open));
      }
      case "receipt write-off" ->
          relation.isInDefault
              || (item(task).minor() < 0
                  ? isLost(task.counterparty(), item(task))
                  : isGiven(task.counterparty(), item(task)));
      case "receipt repay" -> !relation.isInDefault && isSurplus(task, tasks);
      default -> throw new AssertionError("the clerk does not know the remedy " + words);
    };
  }

  private BilateralDesk desk() {
    return site.machine.server().desk;
  }

  private Trade side(String label) {
    return desk().find(TradeId.ofLabel(label)).orElseThrow().trade();
  }

  private Amount item(BilateralTask task) {
    return desk().settlements().receipt(task.subject()).orElseThrow().rest();
  }

  private String firstId(Trade ours) {
    return ours.replaces()
        .map(id -> firstId(desk().find(id).orElseThrow().trade()))
        .orElse(ours.id().id());
  }

  private Optional<Deal> deal(Trade ours) {
    String id = firstId(ours);
    return dealers.deals.stream().filter(deal -> deal.id(site.name).equals(id)).findFirst();
  }

  /** Empty if our trade stands for no live deal. */
  private Optional<Terms.Legs> truth(Trade ours) {
    return deal(ours).flatMap(deal -> deal.truth(site.name)).map(Terms::legs);
  }

  private boolean isInCls(String label) {
    return deal(side(label)).filter(deal -> deal.isInCls).isPresent();
  }

  /** She asks the bank whose money an entry without a payer is. */
  private boolean isOwner(String owner, BilateralTask task) {
    return desk()
        .settlements()
        .receipt(task.subject())
        .map(Receipt::counterparty)
        .or(() -> Optional.ofNullable(owners.get(task.subject())))
        .equals(Optional.of(owner));
  }

  /** Whether the counterparty would agree with our latest version. */
  private boolean isRight(Trade ours) {
    return site.standing(firstId(ours)).flatMap(site::stated).equals(truth(ours));
  }

  /** Whether a side stands for no deal, or confirms none that we have yet to capture. */
  private boolean isUnreal(Trade side) {
    if (side.party().equals(site.name)) {
      return truth(side).isEmpty();
    }
    Optional<Terms.Legs> stated = Optional.of(Terms.Legs.of(side).mirrored());
    return dealers.deals.stream()
        .noneMatch(
            deal ->
                deal.toCapture.getOrDefault(site.name, 0) > 0
                    && deal.truth(site.name).map(Terms::legs).equals(stated));
  }

  /** Whether this much is really lost, and neither bank has borne it yet. */
  private boolean isLost(String other, Amount amount) {
    Currency currency = Tally.currency(amount);
    long borne =
        site.approver.mayWriteOff(other, currency).loss()
            + (sites.containsKey(other)
                ? sites.get(other).approver.mayWriteOff(site.name, currency).loss()
                : 0);
    return borne + amount.size() <= site.relations.get(other).lost.getOrDefault(currency, 0L);
  }

  private boolean isGiven(String other, Amount amount) {
    Currency currency = Tally.currency(amount);
    return site.approver.mayWriteOff(other, currency).gain() + amount.size()
        <= site.relations.get(other).given.getOrDefault(currency, 0L);
  }

  /** Whether an entry is to go back: it fits no fixing, none is to come, and nobody bears it. */
  private boolean isSurplus(BilateralTask task, List<BilateralTask> tasks) {
    Amount rest = item(task);
    if (rest.minor() > 0 && dice.fault(15)) {
      return true;
    }
    boolean isFixingToCome =
        site.ledger.holdsPayOuts()
            || desk().fixingRules().drafts().stream()
                .anyMatch(
                    one -> one.isSettledHere() && one.counterparty().equals(task.counterparty()))
            || tasks.stream()
                .anyMatch(
                    one ->
                        one.counterparty().equals(task.counterparty())
                            && one.code().matches("trade_.*|confirmation_.*|change_.*"));
    return !isFixingToCome
        && task.remedies().stream()
            .noneMatch(one -> one.words().contains("apply") || one.words().contains("confirm"))
        && !(rest.minor() < 0
            ? isLost(task.counterparty(), rest)
            : isGiven(task.counterparty(), rest));
  }

  /** Two people may void any fixing, also one that has no task. */
  private void voidAny() {
    List<Fixing> open = desk().settlements().fixings().filter(Fixing::isOpen).toList();
    if (!open.isEmpty()) {
      perform(List.of("fx", "fixing", "void", dice.anyOf(open).name().toString()));
    }
  }

  /** Assigns the entries that name no payer. Returns the open items of the nostro accounts. */
  List<OpenItem> assignItems() {
    if (!site.mayHaveItems) {
      return List.of();
    }
    Machine.Life server = site.machine.server();
    List<OpenItem> all = new ArrayList<>();
    for (Nostro nostro : server.rules.banks().nostros()) {
      for (OpenItem item : new OpenItems(server.money, server.rules.banks(), nostro).list()) {
        all.add(item);

        if (item.kind() == ItemKind.UNIDENTIFIED) {
          Optional<String> owner = bank.owner(site.name, Currency.valueOf(nostro.currency()), item);
          owner.ifPresent(one -> owners.put(item.name(), one));
          owner.filter(one -> !dice.fault(40)).ifPresent(one -> assign(item.name(), one));
        }
      }
    }
    site.mayHaveItems = !all.isEmpty();
    return all;
  }

  /**
   * Ends the orders that get no answer, because the bank has rejected them in a history that a
   * recovery has lost. Returns those that it has found.
   */
  List<String> rejectUnanswered() {
    List<String> unanswered = new ArrayList<>();
    for (Order order : bank.ignoredAfterRejection(site.name)) {
      OrderBook.of(site.machine.server().money)
          .find(order.payOut())
          .filter(placed -> placed.progress().equals(OrderProgress.NEW))
          .filter(placed -> site.hasReadAll() && placed.orderedNs() <= order.copiedNs)
          .ifPresent(
              placed -> {
                unanswered.add(placed.payOut());
                reject(placed);
              });
    }
    return unanswered;
  }

  /** Asks the bank about each order in doubt, once its file has gone out. */
  void rejectInDoubt(List<OpenItem> items) {
    for (OpenItem item : items) {
      if (item.kind() == ItemKind.ORDER && !site.hasUnsentOrder(item.name())) {
        OrderBook.of(site.machine.server().money)
            .called(item.name())
            .filter(placed -> bank.hasRejectedAll(site.name, placed.payOut()))
            .ifPresent(this::reject);
      }
    }
  }

  private void reject(OrderBook.Placed placed) {
    site.machine.perform(
        "bank order reject " + placed.payOut(),
        life -> new OrderDecisions(life.money).reject(placed, "clerk"));
  }

  private void assign(String item, String owner) {
    site.machine.perform(
        "bank item assign " + item + ' ' + owner,
        life ->
            new ItemDecisions(OpenItems.holding(life.money, life.rules.banks(), item), "clerk")
                .assign(item, owner));
  }

  private void perform(List<String> offered) {
    List<String> words = offered.stream().skip(1).filter(word -> !word.equals("--again")).toList();
    if (words.get(1).equals("pay")) {
      site.requestedSingly.add(FixingName.parse(words.get(2)));
    }
    if (words.get(1).matches("amend|confirm|dismiss|route")) {
      site.machine.command(String.join(" ", words) + " --again");
    } else {
      site.machine.perform(String.join(" ", words), life -> call(life, words));
    }
    site.auditor.read();
  }

  private Object call(Machine.Life life, List<String> words) throws IOException {
    Decisions decisions = life.desk.decisions();
    String first = words.get(2);
    return switch (words.get(0) + ' ' + words.get(1)) {
      case "trade affirm" ->
          life.desk.affirmations().affirm(life.desk.find(TradeId.ofLabel(first)).orElseThrow());
      case "trade cancel" -> life.desk.cancel(TradeId.ofLabel(first)).state();
      case "trade accept" -> life.desk.terms().accept(life.desk.trade(TradeId.ofLabel(first)));
      case "payment stop" -> {
        life.desk.stops().stop(first, "clerk");
        yield "stopped";
      }
      case "payment resume" -> life.desk.stops().resume(first);
      case "payment request" ->
          life.payables.runs().request(first, LocalDate.parse(words.get(3)), Set.of(), true);
      case "fixing agree" -> decisions.agree(FixingName.parse(first));
      case "fixing void" ->
          decisions.voidFixings(words.stream().skip(2).map(FixingName::parse).toList());
      case "fixing release" ->
          decisions.release(words.stream().skip(2).map(FixingName::parse).toList());
      case "fixing write-off" ->
          decisions.writeOffs().ofLegs(List.of(Map.entry(FixingName.parse(first), words.get(3))));
      case "fixing pay" ->
          life.payables
              .pay(
                  FixingName.parse(first),
                  words.get(3),
                  PayOutFolders.ofBank(site.machine.folder.resolve("bank")),
                  "clerk")
              .outcome();
      case "receipt apply" ->
          decisions.apply(first, words.stream().skip(3).map(FixingName::parse).toList());
      case "receipt repay" -> decisions.repay(first);
      case "receipt write-off" -> decisions.writeOffs().ofReceipts(List.of(first));
      default -> throw new AssertionError("the clerk does not know the command " + words);
    };
  }
}

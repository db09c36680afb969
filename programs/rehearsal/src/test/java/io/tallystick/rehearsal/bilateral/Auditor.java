package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.event.AdviceEvent;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.MessagesEvent;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.TradeAffirmed;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Settled;
import io.tallystick.rehearsal.StoredNotes;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges one desk by the bank's book, the messages that it has received, and its approver's list.
 */
final class Auditor {
  private final World world;
  private final Site site;
  private final Bank bank;

  /** By counterparty: the payments that its MT300 have stated. */
  private final Map<String, Set<Terms.Legs>> confirmed = new HashMap<>();

  private final Set<SwiftTexts.Advice> advices = new HashSet<>();
  private final Set<SwiftTexts.Advice.Name> cancelled = new HashSet<>();
  private final Map<TradeId, Terms.Legs> trades = new HashMap<>();

  /** Every order that was ever booked, as its pay-out, amount and date. */
  private final Set<String> booked = new HashSet<>();

  /** The payables without an order or task, and since when. */
  private Map<String, Instant> unattended = Map.of();

  private Tally tally = new Tally();
  private long readNs;

  Auditor(World world, Site site, Bank bank) {
    this.world = world;
    this.site = site;
    this.bank = bank;
  }

  /** A message may take effect from the start of its import. */
  void arrives(String message) {
    SwiftTexts.confirmed(message)
        .ifPresent(
            confirmed.computeIfAbsent(SwiftTexts.sender(message), any -> new HashSet<>())::add);
    SwiftTexts.advised(message).filter(advice -> !advice.isCancellation()).ifPresent(advices::add);
  }

  /** A cancellation must have taken effect at the end of its import. */
  void isImported(String message) {
    SwiftTexts.advised(message)
        .filter(SwiftTexts.Advice::isCancellation)
        .ifPresent(advice -> cancelled.add(advice.name()));
  }

  /** Checks and counts the ledger's new events. */
  void read() {
    forEachNew(
        (event, at) -> {
          if (!(event instanceof MessagesEvent || event instanceof AdviceEvent)) {
            world.log(
                "%s books: %s",
                site.name, event instanceof FixingEvent.TradesListed ? event : event.text());
          }
          if (event instanceof FixingEvent.TradesListed listed) {
            checkTrades(listed);
          } else if (event instanceof PaymentEvent.Ordered order) {
            checkOrder(order, at);
          }
          tally.count(event, at);
        });
    Market.BANKS.stream().flatMap(tally::of).forEach(this::checkSums);
  }

  /** Counts what a recovery has left. */
  void recount() {
    tally = new Tally();
    readNs = 0;
    unattended = Map.of();
    forEachNew(tally::count);
  }

  private void forEachNew(BiConsumer<BilateralEvent, Instant> each) {
    List<Settled> rows = new ArrayList<>();
    if (readNs < site.ledger.newestNs()) {
      site.ledger.transfers(readNs + 1, site.ledger.newestNs(), rows::add);
    }
    for (Settled row : rows) {
      readNs = row.timestampNs();
      if (row.code() == Code.TRADE || row.code() == Code.REPLACEMENT) {
        Trade side = TradeCaptured.of(row).trade();
        trades.put(side.id(), Terms.Legs.of(side));
      }
      BilateralEvents.read(row).ifPresent(event -> each.accept(event, row.time()));
    }
  }

  private void checkTrades(FixingEvent.TradesListed listed) {
    String counterparty = listed.fixing().counterparty();
    for (String id : listed.added()) {
      Terms.Legs legs = legs(id);
      boolean isAffirmed =
          site.approver
              .approved(TradeAffirmed.class)
              .anyMatch(
                  one ->
                      !one.isCancellation()
                          && one.counterparty().equals(counterparty)
                          && legs.equals(
                              new Terms.Legs(
                                  one.valueDate(),
                                  Tally.currency(one.receive()),
                                  one.receive().size(),
                                  Tally.currency(one.pay()),
                                  one.pay().size())));
      Check.ONLY_CONFIRMED_TRADES.that(
          isAffirmed || confirmed.getOrDefault(counterparty, Set.of()).contains(legs),
          "%s has fixed %s, which nobody has confirmed",
          site.name,
          id);
    }
  }

  private void checkSums(Tally.Fixed fixing) {
    for (Currency currency : Currency.values()) {
      long sum = 0;
      for (FixingEvent.TradesListed listed : fixing.lists) {
        if (listed.currency().isEmpty() || listed.currency().equals(currency.name())) {
          sum +=
              listed.added().stream().mapToLong(id -> legs(id).amount(currency)).sum()
                  - listed.removed().stream().mapToLong(id -> legs(id).amount(currency)).sum();
        }
      }
      Check.ONLY_CONFIRMED_TRADES.that(
          fixing.terms.basis() == FixingEvent.Basis.REPAYMENT || fixing.amount(currency) == sum,
          "the %s of %s's fixing %s are not those of its trades",
          currency,
          site.name,
          fixing.terms.fixing());
    }
  }

  private Terms.Legs legs(String id) {
    return trades.get(new TradeId(site.name, id));
  }

  private void checkOrder(PaymentEvent.Ordered order, Instant at) {
    Tally.Fixed fixing = tally.get(order.fixing());
    Currency currency = Tally.currency(order.amount());
    String counterparty = order.fixing().counterparty();
    Check.PAID_ONCE.that(
        fixing != null
            && fixing.amount(currency) < 0
            && tally.open(fixing, currency) == order.amount().size(),
        "%s's order is not the open payable: %s",
        site.name,
        order);
    checkPaid(counterparty, currency, order.amount().size());
    Check.ONLY_AGREED_NETS.that(
        fixing.terms.basis() != FixingEvent.Basis.NET || isAgreed(fixing),
        "%s pays the net %s, which nobody has agreed",
        site.name,
        order.fixing());
    new OrderControls(site, tally).check(fixing, order.amount(), at);
    String attempt = order.attempt() == 1 ? "" : "." + order.attempt();
    booked.add(
        "%s/%s/%s%s-%1$s %d %s"
            .formatted(
                counterparty,
                currency,
                order.fixing().reference(),
                attempt,
                order.amount().size(),
                currency.payableOn(fixing.terms.valueDate(), at)));
  }

  private void checkPaid(String counterparty, Currency currency, long further) {
    long paid =
        further
            + bank.ordersOf(site.name)
                .filter(
                    one ->
                        one.stands() && one.payee.equals(counterparty) && one.currency == currency)
                .mapToLong(one -> one.amount)
                .sum();
    long payable = tally.payable(counterparty, currency);
    Check.PAID_ONCE.that(
        paid <= payable,
        "%s pays %s %s %s, but its payables are %s",
        site.name,
        counterparty,
        currency,
        currency.decimal(paid),
        currency.decimal(payable));
  }

  private boolean isAgreed(Tally.Fixed net) {
    return site.approver
            .approved(FixingEvent.Agreed.class)
            .anyMatch(one -> one.terms().equals(net.terms))
        || net.terms.amounts().stream()
            .allMatch(amount -> amount.minor() == 0 || isAdvised(net.terms, amount));
  }

  private boolean isAdvised(FixingEvent.Made net, Amount amount) {
    return advices.stream()
        .anyMatch(
            advice ->
                advice.amount() == amount.minor()
                    && advice.name().currency() == Tally.currency(amount)
                    && advice.name().valueDate().equals(net.valueDate())
                    && advice.name().sender().equals(net.fixing().counterparty())
                    && !cancelled.contains(advice.name()));
  }

  /** Checks an order file against its booking. */
  void sends(Order order) {
    read();
    Check.PAID_ONCE.that(
        booked.contains(order.payOut() + ' ' + order.amount + ' ' + order.date)
            && order.payeeAccount.equals(Market.account(order.payee, order.currency)),
        "%s was not booked for that amount, date and account",
        order);
  }

  /**
   * Checks the tasks after a round. A payable has until its run, and at least one further round.
   */
  void checkTasks(List<BilateralTask> tasks) {
    read();
    Set<String> subjects =
        tasks.stream()
            .flatMap(task -> Stream.concat(Stream.of(task.subject()), task.payables().stream()))
            .collect(Collectors.toSet());
    Map<String, Instant> found = new TreeMap<>();
    for (Tally.Fixed fixing : Market.BANKS.stream().flatMap(tally::of).toList()) {
      String name = fixing.terms.fixing().toString();
      for (Currency currency : Currency.values()) {
        String payable = name + ' ' + currency;
        if (fixing.amount(currency) < 0
            && tally.open(fixing, currency) > 0
            && !subjects.contains(name)
            && !subjects.contains(payable)) {
          Instant since = unattended.get(payable);
          Check.PAYABLES_ARE_ATTENDED.that(
              since == null || !site.isRunDue(currency, since),
              "%s has had no order, request or task for %s since %s",
              site.name,
              payable,
              since);
          found.put(payable, since == null ? world.now() : since);
        }
      }
    }
    unattended = found;
  }

  /** The checks of a desk that has wound up. */
  void checkEnd(Dealers dealers) {
    for (Currency currency : Currency.values()) {
      for (String other : Market.others(site.name)) {
        checkPaid(other, currency, 0);
        Approver.WrittenOff off = site.approver.writtenOff(other, currency);
        long expected = dealers.sum(site.name, other, currency) - off.loss() + off.gain();
        long cash = bank.cash(site.name, other, currency);
        Check.CASH_EQUALS_TRADES.that(
            cash == expected,
            "%s has received %s %s from %s, but its trades and write-offs are %s",
            site.name,
            currency,
            currency.decimal(cash),
            other,
            currency.decimal(expected));
        Check.WINDS_UP.that(
            site.ledger.balance("fx-counterparty:" + other + ':' + currency).net() == 0,
            "%s's account of %s in %s is not at zero",
            site.name,
            other,
            currency);
      }
    }
    checkNostros();
    Map<Integer, String> unread = StoredNotes.unread(site.ledger);
    Check.NOTES_ARE_EVENTS.that(
        unread.isEmpty(), "no event prints these notes, by code: %s", unread);
  }

  private void checkNostros() {
    Machine.Life server = site.machine.server();
    BankTables tables = server.rules.banks();

    for (Nostro nostro : tables.nostros()) {
      Currency currency = Currency.valueOf(nostro.currency());
      if (bank.hasEntries(site.name, currency)) {
        Reconciliation result =
            new Reconciler(new BankLedger(server.money, nostro, tables)).latest();
        long atBank =
            Market.BANKS.stream().mapToLong(other -> bank.cash(site.name, other, currency)).sum();
        Check.NOSTROS_RECONCILE.that(
            result.isEven() && result.ours() == atBank,
            "%s has %d at the bank, and shows %s",
            site.name,
            atBank,
            result);
      }
    }
  }
}

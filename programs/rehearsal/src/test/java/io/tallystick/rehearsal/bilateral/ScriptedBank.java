package io.tallystick.rehearsal.bilateral;

import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A counterparty without our desk. It confirms, advises and pays as badly as the dice say. */
final class ScriptedBank {
  private final World world;
  private final Dice dice;
  private final String name;
  private final Map<String, Site> sites;
  private final Bank bank;

  /** Its latest MT300 of each deal. */
  private final Map<Deal, Sent> sent = new HashMap<>();

  /** The deals that it confirms only by telephone. */
  private final Set<Deal> unwritten = new HashSet<>();

  /** The terms for which it has planned its payments. */
  private final Map<Deal, Terms> planned = new HashMap<>();

  private record Sent(String reference, Terms terms, boolean isCancellation) {}

  /**
   * Amounts that it pays and advises together.
   *
   * @param reference that of a gross deal; empty for a net
   */
  private record Batch(
      String desk, LocalDate valueDate, Optional<Instant> cutOff, String reference) {}

  ScriptedBank(World world, String name, Map<String, Site> sites, Bank bank) {
    this.world = world;
    this.dice = world.newDice("counterparty " + name);
    this.name = name;
    this.sites = sites;
    this.bank = bank;
  }

  /** Sends an MT300 unless its last one has these terms. Without terms it cancels the deal. */
  void confirm(Deal deal, Optional<Terms> wanted) {
    Optional<Sent> last = Optional.ofNullable(sent.get(deal));
    if (last.isEmpty() && !deal.isInCls && dice.fault(12)) {
      unwritten.add(deal);
    }
    if (unwritten.contains(deal)
        || last.filter(one -> !one.isCancellation).map(Sent::terms).equals(wanted)) {
      return;
    }
    Sent next =
        new Sent(
            last.isEmpty() ? deal.id(name) : "M" + world.nextSerial(),
            wanted.orElseGet(() -> last.orElseThrow().terms),
            wanted.isEmpty());
    sent.put(deal, next);
    String change = next.isCancellation ? "CANC" : "AMND";
    sites
        .get(deal.first)
        .post(
            SwiftTexts.confirmation(
                name,
                deal.first,
                last.isEmpty() ? "NEWT" : change,
                next.reference,
                last.map(Sent::reference).orElse(""),
                next.terms,
                agent(deal)));
  }

  private String agent(Deal deal) {
    if (deal.isInCls) {
      return "57A:CLSBUS33";
    }
    // A desk that paid to this bank would pay a stranger.
    return dice.fault(25) ? "57A:ZZZZDEFF" : "57J:/NOSI/SSIS";
  }

  /** Advises and plans the payments of the deals that have become due, or have changed since. */
  void plan(List<Deal> deals) {
    Map<Batch, Map<Currency, Long>> batches = new LinkedHashMap<>();
    for (Deal deal : deals) {
      Optional<Terms> before = Optional.ofNullable(planned.get(deal));
      Optional<Terms> due =
          deal.truth(name).filter(terms -> deal.has(name) && !deal.isInCls && isDue(deal, terms));
      if (!before.equals(due)) {
        before.ifPresent(terms -> add(batches, deal, terms.mirrored()));
        due.ifPresent(terms -> add(batches, deal, terms));
        planned.put(deal, due.orElse(null));
      }
    }
    batches.forEach(
        (batch, amounts) ->
            amounts.forEach(
                (currency, amount) -> {
                  if (batch.cutOff.isPresent() && amount != 0 && !dice.fault(10)) {
                    sites
                        .get(batch.desk)
                        .post(
                            SwiftTexts.advice(
                                name,
                                batch.desk,
                                "V" + world.nextSerial(),
                                batch.valueDate,
                                currency,
                                amount + (dice.fault(10) ? 1 : 0)));
                  }
                  if (amount < 0) {
                    planPayment(batch, currency, -amount);
                  }
                }));
  }

  private Relation relation(String desk) {
    return sites.get(desk).relations.get(name);
  }

  private boolean isDue(Deal deal, Terms terms) {
    return relation(deal.first)
        .cutOff(terms)
        .map(world.now()::isAfter)
        .orElse(!world.today().plusDays(2).isBefore(terms.valueDate()));
  }

  private void add(Map<Batch, Map<Currency, Long>> batches, Deal deal, Terms terms) {
    Optional<Instant> cutOff = relation(deal.first).cutOff(terms);
    Map<Currency, Long> amounts =
        batches.computeIfAbsent(
            new Batch(
                deal.first, terms.valueDate(), cutOff, cutOff.isPresent() ? "" : deal.id(name)),
            any -> new EnumMap<>(Currency.class));
    Stream.of(Currency.values()).forEach(one -> amounts.merge(one, terms.amount(one), Long::sum));
  }

  private void planPayment(Batch batch, Currency currency, long owed) {
    Relation relation = relation(batch.desk);
    if (relation.isInDefault || dice.fault(8)) {
      return;
    }
    long amount = owed;
    if (dice.fault(20)) {
      amount -= 1 + dice.below(1_500);
      relation.lost.merge(currency, dice.chance(50) ? owed - amount : 0, Long::sum);
    } else if (dice.fault(8)) {
      amount += 1 + dice.below(1_500);
      relation.given.merge(currency, dice.chance(50) ? amount - owed : 0, Long::sum);
    }
    long paid = amount;
    int lateHours = dice.fault(25) ? dice.below(80) - 40 : 0;
    Instant time = batch.valueDate.atTime(6 + dice.below(6), 0).toInstant(ZoneOffset.UTC);
    for (int times = dice.fault(10) ? 2 : 1; times > 0; times--) {
      world.at(
          time.plus(Duration.ofHours(lateHours)),
          () ->
              bank.receive(
                  name, batch.desk, currency, paid, dice.chance(50) ? batch.reference : ""));
    }
  }

  /** Pays what its own book shows as missing. Returns whether there was any. */
  boolean payBalances(Dealers dealers) {
    boolean hasPaid = false;
    for (Site site : sites.values()) {
      Relation relation = relation(site.name);
      for (Currency currency : Currency.values()) {
        long missing =
            dealers.sum(site.name, name, currency)
                - relation.lost.getOrDefault(currency, 0L)
                + site.approver.writtenOff(name, currency).gain()
                - bank.cash(site.name, name, currency);
        if (missing > 0 && !relation.isInDefault) {
          bank.receive(name, site.name, currency, missing, "");
          hasPaid = true;
        }
      }
    }
    return hasPaid;
  }
}

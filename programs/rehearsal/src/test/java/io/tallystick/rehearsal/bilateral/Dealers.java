package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The banks' front offices. They deal, amend and cancel, and capture it late or wrongly. */
final class Dealers {
  private static final String TITLES =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces,settled_elsewhere\n";

  final List<Deal> deals = new ArrayList<>();

  private final World world;
  private final Dice dice;
  private final Map<String, Site> sites;
  private final Map<String, ScriptedBank> scripted;
  private final List<Integer> unusedLots = new ArrayList<>();

  Dealers(World world, Map<String, Site> sites, Map<String, ScriptedBank> scripted) {
    this.world = world;
    this.dice = world.newDice("dealers");
    this.sites = sites;
    this.scripted = scripted;
    // Mistakes lie between these, so no mistake is another deal.
    IntStream.range(2, 60).forEach(tens -> unusedLots.add(10 * tens));
    dice.shuffle(unusedLots);
  }

  private int newLots() {
    return unusedLots.remove(0) * (dice.chance(50) ? 1 : -1);
  }

  /** Makes a deal for today or one of the next two business days. */
  void deal() {
    LocalDate valueDate = Market.businessDaysAfter(world.today(), dice.anyOf(List.of(0, 1, 1, 2)));
    Terms terms =
        new Terms(dice.anyOf(List.of(Terms.Pair.values())), newLots(), world.today(), valueDate);
    boolean isOfDesks = dice.chance(60);
    String first = isOfDesks ? "A" : dice.anyOf(Market.DESKS);
    String second = isOfDesks ? "B" : dice.anyOf(Market.SCRIPTED);
    String careless = dice.chance(50) ? first : second;
    if (dice.fault(4)) {
      Deal imagined = add(first, second, terms, false);
      capture(imagined, careless, Optional.of(imagined.seenBy(careless)));
      captureTruth(imagined, careless, 40);
    } else if (!isOfDesks && dice.chance(12)) {
      Deal deal = add(first, second, terms, true);
      deal.isInCls = true;
      announce(deal);
    } else if (dice.chance(8)) {
      // Equal deals may match crosswise, so they never change.
      announce(add(first, second, terms, true));
      announce(add(first, second, terms, true));
    } else {
      Deal deal = add(first, second, terms, true);
      if (dice.fault(15)) {
        capture(deal, careless, Optional.of(mistaken(deal.seenBy(careless))));
      }
      announce(deal);
      planChanges(deal, careless);
    }
  }

  /** Finds a deal that both banks have overlooked since its value date. */
  void dealLate() {
    Deal like = dice.anyOf(deals);
    announce(add(like.first, like.second, like.terms.withLots(newLots()), true));
  }

  private Deal add(String first, String second, Terms terms, boolean isLive) {
    Deal deal = new Deal(deals.size(), first, second, terms, isLive);
    deals.add(deal);
    world.log(
        "deal %d of %s with %s%s: %s",
        deal.number, first, second, isLive ? "" : " is imagined", terms);
    return deal;
  }

  private Terms mistaken(Terms terms) {
    return dice.chance(75) ? terms.withLots(terms.lots() + 1) : terms.aDayLater();
  }

  private void planChanges(Deal deal, String careless) {
    for (int change = 0; change < 2 && dice.chance(35); change++) {
      world.within(dice, 55, () -> change(deal));
    }
    if (dice.fault(20)) {
      world.within(
          dice,
          45,
          () -> {
            if (deal.isLive) {
              world.log("%s changes deal %d by mistake", careless, deal.number);
              capture(
                  deal,
                  careless,
                  dice.chance(60)
                      ? Optional.of(mistaken(deal.seenBy(careless)))
                      : Optional.empty());
              captureTruth(deal, careless, 30);
            }
          });
    }
  }

  private void change(Deal deal) {
    if (!deal.isLive) {
      return;
    }
    if (dice.chance(35)) {
      deal.isLive = false;
    } else {
      deal.terms = dice.chance(80) ? deal.terms.withLots(newLots()) : deal.terms.aDayLater();
    }
    world.log("deal %d is now %s", deal.number, deal.isLive ? deal.terms : "cancelled");
    announce(deal);
  }

  private void announce(Deal deal) {
    for (String bank : List.of(deal.first, deal.second)) {
      captureTruth(deal, bank, dice.fault(25) ? 30 : 0);
    }
  }

  private void captureTruth(Deal deal, String bank, int hoursMax) {
    deal.toCapture.merge(bank, 1, Integer::sum);
    world.within(
        dice,
        hoursMax,
        () -> {
          deal.toCapture.merge(bank, -1, Integer::sum);
          capture(deal, bank, deal.truth(bank));
        });
  }

  /** After a recovery, a bank compares its desk with its front office. */
  void compare(String bank) {
    deals.stream()
        .filter(deal -> deal.has(bank) && deal.toCapture.getOrDefault(bank, 1) == 0)
        .forEach(deal -> capture(deal, bank, deal.truth(bank)));
  }

  /**
   * Makes a bank's side state some terms.
   *
   * @param wanted empty to cancel it
   */
  private void capture(Deal deal, String bank, Optional<Terms> wanted) {
    if (scripted.containsKey(bank)) {
      scripted.get(bank).confirm(deal, wanted);
      return;
    }
    Site site = sites.get(bank);
    Optional<TradeView> standing = site.standing(deal.id(bank));
    if (standing.flatMap(site::stated).equals(wanted.map(Terms::legs))) {
      return;
    }
    if (standing.filter(side -> side.state() == TradeState.CANCELLED).isPresent()) {
      deal.rebookings.merge(bank, 1, Integer::sum);
      standing = Optional.empty();
    }
    Terms terms = wanted.orElse(deal.seenBy(bank));
    Terms.Pair pair = terms.pair();
    String change = (wanted.isPresent() ? "amend," : "cancel,") + deal.id(bank);
    site.capture(
        TITLES
            + String.join(
                ",",
                standing.isEmpty() ? deal.id(bank) : "M" + world.nextSerial(),
                bank,
                deal.other(bank),
                terms.lots() > 0 ? "buy" : "sell",
                pair.base.name(),
                pair.quote.name(),
                pair.base.decimal(Math.abs(terms.amount(pair.base))),
                pair.quote.decimal(Math.abs(terms.amount(pair.quote))),
                pair.rate,
                terms.tradeDate().toString(),
                terms.valueDate().toString(),
                standing.isEmpty() ? "," : change,
                deal.isInCls && dice.chance(50) ? "cls" : ""));
  }

  /** Minor units that a bank is to receive from another by their live deals, less what it pays. */
  long sum(String bank, String other, Currency currency) {
    return deals.stream()
        .filter(deal -> deal.isLive && !deal.isInCls && deal.has(bank) && deal.has(other))
        .mapToLong(deal -> deal.seenBy(bank).amount(currency))
        .sum();
  }
}

package io.tallystick.rehearsal;

import io.tallystick.cards.authorisation.link.SimulatedNetwork;
import io.tallystick.cards.simulation.RoutedSale;
import io.tallystick.cards.simulation.RoutedTraffic;
import io.tallystick.cards.simulation.RoutingCheck;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cards that members keep on their own hosts. Their sales come in rushes, each played by the
 * acceptor's simulation with all its faults. What a rush leaves undecided or owed waits for the
 * acceptors of the next one, hours or days later.
 */
final class RoutedCards {
  private static final int RUSH_MS = 15_000;
  private static final int SALES_OF_A_RUSH = 5;

  private final World world;
  private final Dice dice;
  private final RoutedTraffic traffic;
  private final Consumer<Sale> approved;
  private boolean hasEnded;

  /**
   * Starts no acceptor yet.
   *
   * @param approved receives each sale that may be presented
   */
  RoutedCards(World world, SimulatedNetwork.Site site, Consumer<Sale> approved) {
    this.world = world;
    this.dice = world.newDice("routed cards");
    this.approved = approved;
    traffic =
        new RoutedTraffic(
            site,
            Scheme.MEMBERS.stream().collect(Collectors.toMap(member -> member, Scheme::bin)),
            dice.random);
  }

  /** Takes the sales of a rush from a source, and ignores their amounts. */
  void act(Supplier<Sale> sales) {
    if (dice.fault(20)) {
      play(() -> rush(sales));
    } else if (world.isCalm() && !hasEnded) {
      hasEnded = true;
      play(this::windUp);
    }
  }

  /** The last acceptors keep running on calm days, and report the issuers' links. */
  void serve() {
    play(traffic::runBriefly);
  }

  private void rush(Supplier<Sale> sales) {
    world.log("a rush of routed sales begins");
    traffic.start(RUSH_MS);
    Stream.generate(sales).limit(SALES_OF_A_RUSH).forEach(this::sell);
    if (dice.chance(30)) {
      traffic.silenceAnIssuer();
    }
    if (dice.chance(30)) {
      traffic.runUntilPowerCut(RUSH_MS);
    } else {
      traffic.runUntilQuiet();
    }
  }

  private void sell(Sale begun) {
    traffic.sell(
        dice.below(RUSH_MS),
        new RoutedSale.Terms(
            begun.number, Scheme.bin(begun.acquirer), begun.card, begun.currency, "5812"),
        routed -> {
          Sale sale =
              new Sale(
                  begun.number,
                  begun.acquirer,
                  begun.card,
                  begun.currency,
                  routed.present(),
                  begun.made);
          sale.networkId = routed.networkId();
          sale.isAdvised = routed.isAdvised();
          world.log("%s is routed and %s", sale, sale.isAdvised ? "advised" : "approved");
          approved.accept(sale);
        });
  }

  private void windUp() {
    traffic.start(0);
    traffic.runUntilQuiet();
    traffic.checkBooks();
    traffic.checkNumbersAreErased();
  }

  private void play(Runnable part) {
    try {
      world.as(
          Program.CARDS,
          () -> {
            part.run();
            return null;
          });
    } catch (RoutingCheck.Violation violation) {
      Check.valueOf(violation.check.name()).that(false, "%s", violation.getMessage());
    }
  }

  /** The issuers for which something is still reserved. */
  List<String> reserving() {
    return Scheme.MEMBERS.stream()
        .filter(
            member ->
                Program.CARDS.currencies.stream()
                    .anyMatch(currency -> traffic.reserved(member, currency) != 0))
        .toList();
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.currency.Scales;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out the {@link SettlementRisk} of one counterparty at one moment. It reads the book once,
 * however many payables are checked.
 */
final class Exposures {
  private final String counterparty;
  private final Timetable timetable;
  private final Instant now;
  private final Map<Deal, List<Amount>> owed = new HashMap<>();
  private final Map<Deal, List<Amount>> writtenOff = new HashMap<>();
  private final List<Amount> overdue;
  private final Paid paid;
  private final Lazy<Paid> paidWithoutRelease;

  /**
   * Amounts that are exchanged for each other: those of a gross trade, or all nets of a value date.
   */
  private record Deal(LocalDate valueDate, Optional<FixingName> gross) {
    static Deal of(Fixing fixing) {
      return fixing.isNet()
          ? ofNets(fixing.valueDate())
          : new Deal(fixing.valueDate(), Optional.of(fixing.name()));
    }

    static Deal ofNets(LocalDate valueDate) {
      return new Deal(valueDate, Optional.empty());
    }
  }

  /** Deals for which our money has left, with what is still owed on them. */
  private record Paid(Set<Deal> deals, List<Amount> owed) {}

  /**
   * @param openNets the counterparty's nets before their cut-off
   * @param disputed credits, with the minor units that count as not received
   */
  Exposures(
      CounterpartyBook book,
      List<Draft> openNets,
      Map<Receipt, Long> disputed,
      Scales scales,
      Timetable timetable,
      Instant now) {
    this.counterparty = book.counterparty();
    this.timetable = timetable;
    this.now = now;
    List<Amount> late = new ArrayList<>();
    // A gross trade whose receivables have arrived is no exposure, whatever we have paid.
    List<Fixing> counted = new ArrayList<>();
    for (Fixing fixing : book.fixings()) {
      if (fixing.isNet()) {
        counted.add(fixing);
      }
      for (Leg leg : fixing.legs()) {
        if (leg.unreceived().minor() == 0 || leg.isClaim()) {
          continue;
        }
        counted.add(fixing);
        addReceivable(owed, Deal.of(fixing), leg.open());
        addReceivable(writtenOff, Deal.of(fixing), leg.amount().sized(leg.writtenOff()));
        if (SettlementRisk.isOverdue(fixing, leg, timetable, now)) {
          late.add(leg.open());
        }
      }
    }
    for (Receipt credit : disputed.keySet()) {
      if (credit.lostOfEnded(disputed.get(credit)) > 0) {
        late.add(credit.amount().sized(credit.lostOfEnded(disputed.get(credit))));
      }
      for (Receipt.Part part : credit.uncovered(disputed.get(credit))) {
        Fixing fixing = book.fixing(part.fixing()).orElseThrow();
        counted.add(fixing);
        Amount amount = credit.amount().sized(part.size());
        addReceivable(owed, Deal.of(fixing), amount);
        // What has funded a payment already stops further ones at once.
        if (fixing.isPaidOut() || now.isAfter(timetable.deadline(fixing, amount.currency()))) {
          late.add(amount);
        }
      }
    }
    for (Draft net : openNets) {
      net.amounts(scales).forEach(one -> addReceivable(owed, Deal.ofNets(net.valueDate()), one));
    }
    this.overdue = Amount.totals(late.stream());
    this.paid = paid(counted.stream());
    this.paidWithoutRelease =
        new Lazy<>(() -> paid(counted.stream().filter(one -> one.releases().isEmpty())));
  }

  private static void addReceivable(Map<Deal, List<Amount>> byDeal, Deal deal, Amount amount) {
    if (amount.minor() > 0) {
      byDeal.computeIfAbsent(deal, any -> new ArrayList<>()).add(amount);
    }
  }

  private Paid paid(Stream<Fixing> fixings) {
    Set<Deal> deals = fixings.filter(Fixing::isPaidOut).map(Deal::of).collect(Collectors.toSet());
    return new Paid(deals, Amount.totals(amounts(owed, deals.stream())));
  }

  /** The risk once the orders of these fixings are booked. */
  SettlementRisk after(Collection<Fixing> ordering) {
    return risk(paid, ordering);
  }

  /** Other released payables do not count, since two people have accepted their exposure too. */
  boolean isReleased(Fixing fixing) {
    return !fixing.releases().isEmpty()
        && risk(paidWithoutRelease.get(), List.of(fixing)).isReleasedFor(fixing);
  }

  private SettlementRisk risk(Paid before, Collection<Fixing> ordering) {
    List<Deal> deals = ordering.stream().map(Deal::of).distinct().toList();
    // Otherwise giving up a receipt would release the payment that waits for it.
    List<Amount> givenUp = amounts(writtenOff, deals.stream()).toList();
    List<Amount> exposed = new ArrayList<>(before.owed);
    exposed.addAll(givenUp);
    amounts(owed, deals.stream().filter(one -> !before.deals.contains(one))).forEach(exposed::add);
    return SettlementRisk.of(
        counterparty,
        exposed,
        Stream.concat(overdue.stream(), givenUp.stream()).toList(),
        timetable,
        now);
  }

  private static Stream<Amount> amounts(Map<Deal, List<Amount>> byDeal, Stream<Deal> deals) {
    return deals.flatMap(deal -> byDeal.getOrDefault(deal, List.of()).stream());
  }
}

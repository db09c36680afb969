package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@link SettlementRisk} of one counterparty, as orders are added to those that are booked. No
 * expected receipt lowers it.
 *
 * <p>A deal has the amounts that are exchanged for each other: those of a gross trade with its
 * changes, or all nets of a value date. It is named by its series.
 */
final class Exposures {
  private final String counterparty;
  private final Timetable timetable;
  private final Instant now;
  private final Lazy<Map<String, List<Amount>>> unfixed;
  private final Set<String> fixedGross = new HashSet<>();
  private final Map<String, List<Amount>> owed = new HashMap<>();
  private final Map<String, List<Amount>> writtenOff = new HashMap<>();
  private final Map<String, Amount> overdue = new HashMap<>();
  private final Paid paid = new Paid();

  /** Released orders do not count against each other, since two people have accepted each. */
  private final Paid paidWithoutRelease = new Paid();

  /** Deals for which our money has left, with what is still owed on them by currency. */
  private final class Paid {
    private final Set<String> deals = new HashSet<>();
    private final Map<String, Amount> totals = new HashMap<>();

    void add(String deal) {
      if (deals.add(deal)) {
        owedOn(deal).forEach(this::add);
      }
    }

    void add(Amount amount) {
      totals.merge(amount.currency(), amount, Amount::plus);
    }

    SettlementRisk with(Collection<String> ordering) {
      // Otherwise giving up a receipt would release the payment that waits for it.
      List<Amount> givenUp =
          ordering.stream()
              .flatMap(deal -> writtenOff.getOrDefault(deal, List.of()).stream())
              .toList();
      List<Amount> exposed = new ArrayList<>(totals.values());
      exposed.addAll(givenUp);
      ordering.stream()
          .filter(one -> !deals.contains(one))
          .forEach(one -> exposed.addAll(owedOn(one)));
      return SettlementRisk.of(
          counterparty,
          exposed,
          Stream.concat(overdue.values().stream(), givenUp.stream()).toList(),
          timetable,
          now);
    }
  }

  /**
   * @param unfixed the amounts of the counterparty's drafts, by deal
   * @param disputed credits, with the minor units that count as not received
   * @param paidAfterAll orders that the book shows as refunded, and that the bank has debited
   */
  Exposures(
      CounterpartyBook book,
      Lazy<Map<String, List<Amount>>> unfixed,
      Map<Receipt, Long> disputed,
      Collection<Amount> paidAfterAll,
      Timetable timetable,
      Instant now) {
    this.counterparty = book.counterparty();
    this.timetable = timetable;
    this.now = now;
    this.unfixed = unfixed;
    Collection<Fixing> fixings = book.fixings();
    for (Fixing fixing : fixings) {
      if (!fixing.isNet()) {
        fixedGross.add(fixing.name().series());
      }
      for (Leg leg : fixing.legs()) {
        if (leg.unreceived().minor() > 0 && !leg.isClaim()) {
          addReceivable(fixing, leg);
        }
      }
    }
    paidAfterAll.forEach(paid::add);
    paidAfterAll.forEach(paidWithoutRelease::add);
    disputed.forEach((credit, lost) -> addDisputed(book, credit, lost));
    for (Fixing fixing : fixings) {
      if (fixing.isPaidOut()) {
        add(fixing.name().series(), !fixing.releases().isEmpty());
      }
    }
  }

  private void addReceivable(Fixing fixing, Leg leg) {
    addOwed(owed, fixing.name().series(), leg.open());
    addOwed(writtenOff, fixing.name().series(), leg.amount().sized(leg.writtenOff()));
    if (SettlementRisk.isOverdue(fixing, leg, timetable, now)) {
      addOverdue(leg.open());
    }
  }

  private void addDisputed(CounterpartyBook book, Receipt credit, long lost) {
    if (credit.lostOfEnded(lost) > 0) {
      addOverdue(credit.amount().sized(credit.lostOfEnded(lost)));
    }
    for (Receipt.Part part : credit.uncovered(lost)) {
      Fixing fixing = book.fixing(part.fixing()).orElseThrow();
      Amount amount = credit.amount().sized(part.size());
      addOwed(owed, fixing.name().series(), amount);
      // A credit that has funded a payment already stops further ones at once.
      if (fixing.isPaidOut() || now.isAfter(timetable.deadline(fixing, amount.currency()))) {
        addOverdue(amount);
      }
    }
  }

  private void addOverdue(Amount amount) {
    overdue.merge(amount.currency(), amount, Amount::plus);
  }

  private static void addOwed(Map<String, List<Amount>> byDeal, String deal, Amount amount) {
    if (amount.minor() > 0) {
      byDeal.computeIfAbsent(deal, any -> new ArrayList<>()).add(amount);
    }
  }

  /** No draft belongs to a fixed gross deal, and finding the drafts reads every trade. */
  private List<Amount> owedOn(String deal) {
    List<Amount> fixed = owed.getOrDefault(deal, List.of());
    return fixedGross.contains(deal)
        ? fixed
        : Stream.concat(
                fixed.stream(),
                unfixed.get().getOrDefault(deal, List.of()).stream().filter(one -> one.minor() > 0))
            .toList();
  }

  /** Counts an order as booked. */
  void add(String deal, boolean isReleased) {
    paid.add(deal);
    if (!isReleased) {
      paidWithoutRelease.add(deal);
    }
  }

  /** The risk once orders of these deals are booked too. */
  SettlementRisk after(Set<String> deals) {
    return paid.with(deals);
  }

  /** Why the next order, of this deal, cannot be booked. */
  Optional<Wait> stop(String deal, List<PaymentEvent.Released> releases) {
    SettlementRisk risk = after(Set.of(deal));
    if (!risk.missingRates().isEmpty()) {
      return Wait.of(
          Wait.Reason.RATE_MISSING,
          "the table rates has no rate of %s, so the exposure to %s is unknown",
          String.join(", ", risk.missingRates()),
          counterparty);
    }
    if (!releases.isEmpty() && paidWithoutRelease.with(Set.of(deal)).isCoveredBy(releases)) {
      return Optional.empty();
    }
    if (risk.isOverdue()) {
      return Wait.of(
          Wait.Reason.COUNTERPARTY_OVERDUE,
          writtenOff.containsKey(deal)
              ? "%s has failed to pay %s, including what is written off"
              : "%s is overdue with %s",
          counterparty,
          risk.overdue().text());
    }
    return risk.isAboveLimit()
        ? Wait.of(
            Wait.Reason.EXPOSURE_LIMIT,
            "%s would owe us %s, which is %s above its limit of %s",
            counterparty,
            risk.exposure().text(),
            Amount.dollars(risk.exposure().minor() - risk.limit().minor()).text(),
            risk.limit().text())
        : Optional.empty();
  }
}

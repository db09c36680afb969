package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The auditor's own count of a desk's fixings, from the events on its ledger. Amounts are minor
 * units.
 */
final class Tally {
  private final Map<FixingName, Fixed> fixings = new LinkedHashMap<>();
  private final List<ReceiptEvent.Applied> applied = new ArrayList<>();

  /** By the bank's entry, its amount without a sign. */
  private final Map<String, Long> booked = new HashMap<>();

  private final Set<String> reversed = new HashSet<>();

  /** By counterparty and currency: the debits that two people have written off or claimed back. */
  private final Map<String, Long> unowed = new HashMap<>();

  /** The latest stop of each counterparty, even if it was lifted. */
  final Map<String, Instant> stoppedAt = new HashMap<>();

  /** A fixing that is not void. */
  static final class Fixed {
    final FixingEvent.Made terms;
    final Instant madeAt;
    final List<FixingEvent.TradesListed> lists = new ArrayList<>();

    /** The orders that have not come back, by currency and attempt. */
    private final Map<Currency, Map<Integer, Long>> orders = new EnumMap<>(Currency.class);

    private final Map<Currency, Long> writtenOff = new EnumMap<>(Currency.class);
    private boolean isRetired;
    private boolean isAgreed;

    private Fixed(FixingEvent.Made terms, Instant madeAt) {
      this.terms = terms;
      this.madeAt = madeAt;
    }

    /** Negative for a payable. */
    long amount(Currency currency) {
      return terms.amounts().stream()
          .filter(one -> currency(one) == currency)
          .mapToLong(Amount::minor)
          .sum();
    }

    /**
     * All nets of a value date are exchanged for each other, and so are a trade and its changes.
     */
    boolean isExchangedFor(Fixed other) {
      return terms.fixing().series().equals(other.terms.fixing().series());
    }

    private Map<Integer, Long> orders(Currency currency) {
      return orders.computeIfAbsent(currency, any -> new HashMap<>());
    }
  }

  static Currency currency(Amount amount) {
    return Currency.valueOf(amount.currency());
  }

  Fixed get(FixingName name) {
    return fixings.get(name);
  }

  Stream<Fixed> of(String counterparty) {
    return fixings.values().stream()
        .filter(one -> one.terms.fixing().counterparty().equals(counterparty));
  }

  void count(BilateralEvent event, Instant at) {
    if (event instanceof FixingEvent.Made made) {
      fixings.put(made.fixing(), new Fixed(made, at));
    } else if (event instanceof FixingEvent.Voided voided) {
      fixings.remove(voided.fixing());
    } else if (event instanceof FixingEvent.Replaced replaced) {
      fixings.remove(replaced.fixing());
    } else if (event instanceof CounterpartyEvent.Stopped stop) {
      stoppedAt.put(stop.counterparty(), at);
    } else if (event instanceof FixingEvent.Agreed agreed && fixings.containsKey(agreed.fixing())) {
      get(agreed.fixing()).isAgreed = true;
    } else if (event instanceof FixingEvent.TradesListed listed) {
      get(listed.fixing()).lists.add(listed);
    } else if (event instanceof FixingEvent.Retired retired) {
      of(retired.fixing().counterparty())
          .filter(one -> one.terms.fixing().series().equals(retired.fixing().series()))
          .forEach(one -> one.isRetired = true);
    } else if (event instanceof PaymentEvent.Ordered order) {
      get(order.fixing())
          .orders(currency(order.amount()))
          .put(order.attempt(), order.amount().size());
    } else if (event instanceof PaymentEvent.Refunded refund) {
      get(refund.fixing()).orders(currency(refund.refund())).remove(refund.attempt());
    } else if (event instanceof PaymentEvent.WrittenOff off) {
      Currency currency = currency(off.amount());
      get(off.fixing())
          .writtenOff
          .merge(
              currency,
              Math.min(off.amount().size(), unsettled(get(off.fixing()), currency)),
              Long::sum);
    } else if (event instanceof ReceiptEvent receipt) {
      count(receipt, at);
    }
  }

  private void count(ReceiptEvent event, Instant at) {
    if (event instanceof ReceiptEvent.Booked entry) {
      booked.put(event.receipt(), entry.amount().size());
      reversed.remove(event.receipt());
    } else if (event instanceof ReceiptEvent.Undone) {
      reversed.add(event.receipt());
      applied.removeIf(part -> part.receipt().equals(event.receipt()));
    } else if (reversed.contains(event.receipt())) {
      // A decision on an entry that has gone settles nothing.
      return;
    } else if (event instanceof ReceiptEvent.Applied part && fixings.containsKey(part.fixing())) {
      long size =
          Math.min(part.amount().size(), unsettled(get(part.fixing()), currency(part.amount())));
      applied.add(
          new ReceiptEvent.Applied(part.receipt(), part.fixing(), part.amount().sized(size)));
    } else if (event instanceof ReceiptEvent.Repaid repaid && isLeft(repaid)) {
      fixings.put(repaid.terms().fixing(), new Fixed(repaid.terms(), at));
      Amount amount = repaid.terms().amounts().get(0);
      unowed.merge(
          event.counterparty() + amount.currency(), Math.max(0, amount.minor()), Long::sum);
    } else if (event instanceof ReceiptEvent.WrittenOff off) {
      unowed.merge(
          event.counterparty() + off.amount().currency(),
          Math.max(0, -off.amount().minor()),
          Long::sum);
    }
  }

  /** An approval may come after the entry has settled something else, and then repays nothing. */
  private boolean isLeft(ReceiptEvent.Repaid repaid) {
    long used =
        applied.stream()
            .filter(part -> part.receipt().equals(repaid.receipt()))
            .filter(part -> fixings.containsKey(part.fixing()))
            .mapToLong(part -> part.amount().size())
            .sum();
    return booked.getOrDefault(repaid.receipt(), Long.MAX_VALUE) - used
        >= repaid.terms().amounts().get(0).size();
  }

  /** The part of a payable or receivable that money has settled. */
  private long moved(Fixed fixing, Currency currency) {
    return fixing.orders(currency).values().stream().mapToLong(Long::longValue).sum()
        + applied.stream()
            .filter(
                part ->
                    part.fixing().equals(fixing.terms.fixing())
                        && currency(part.amount()) == currency)
            .mapToLong(part -> part.amount().size())
            .sum();
  }

  /** Without a sign. The balance of a changed gross trade falls on its latest amounts. */
  long open(Fixed fixing, Currency currency) {
    if (fixing.terms.basis() != FixingEvent.Basis.GROSS || fixing.isAgreed) {
      return unsettled(fixing, currency);
    }
    long balance = 0;
    for (Fixed other : versions(fixing).filter(one -> !one.isAgreed).toList()) {
      int sign = Long.signum(other.amount(currency)) * Long.signum(fixing.amount(currency));
      if (sign < 0 || other.terms.fixing().number() <= fixing.terms.fixing().number()) {
        balance += sign * unsettled(other, currency);
      }
    }
    return Math.max(0, Math.min(balance, unsettled(fixing, currency)));
  }

  private Stream<Fixed> versions(Fixed fixing) {
    return of(fixing.terms.fixing().counterparty()).filter(fixing::isExchangedFor);
  }

  /** Whether it is owed for our payment on an earlier version of a gross trade. */
  boolean isRefund(Fixed fixing, Currency currency) {
    return fixing.terms.basis() == FixingEvent.Basis.GROSS
        && versions(fixing)
            .anyMatch(
                one ->
                    one.terms.fixing().number() < fixing.terms.fixing().number()
                        && one.amount(currency) < 0
                        && moved(one, currency) > 0);
  }

  /** Without a sign. A fixing that has left the desk's memory never opens again. */
  private long unsettled(Fixed fixing, Currency currency) {
    return fixing.isRetired
        ? 0
        : Math.abs(fixing.amount(currency))
            - moved(fixing, currency)
            - fixing.writtenOff.getOrDefault(currency, 0L);
  }

  /** A series that is settled for good puts nothing at risk, also for a later net of its date. */
  boolean hasPaid(Fixed fixing) {
    return !fixing.isRetired
        && Stream.of(Currency.values())
            .anyMatch(one -> fixing.amount(one) < 0 && moved(fixing, one) > 0);
  }

  /** The sum of the standing orders for a value date. */
  long ordered(Currency currency, LocalDate valueDate, Set<FixingName> without) {
    return fixings.values().stream()
        .filter(
            one -> one.terms.valueDate().equals(valueDate) && !without.contains(one.terms.fixing()))
        .flatMap(one -> one.orders(currency).values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  /** Whether all but the tolerance of a receivable has arrived. */
  boolean mayBeClaim(Fixed fixing, Currency currency) {
    return moved(fixing, currency) > 0 && open(fixing, currency) <= Tables.CLAIM_TOLERANCE;
  }

  /** The worth in cents of a counterparty's open receivables that pass a test, rounded up. */
  long owedCents(String counterparty, BiPredicate<Fixed, Currency> counts) {
    long hundredths = 0;
    for (Fixed fixing : of(counterparty).toList()) {
      for (Currency currency : Currency.values()) {
        hundredths +=
            fixing.amount(currency) > 0 && counts.test(fixing, currency)
                ? open(fixing, currency) * currency.cents
                : 0;
      }
    }
    return (hundredths + 99) / 100;
  }

  /** The most that the bank's book may show as paid to a counterparty. */
  long payable(String counterparty, Currency currency) {
    return unowed.getOrDefault(counterparty + currency, 0L)
        + of(counterparty)
            .filter(one -> one.amount(currency) < 0)
            .mapToLong(one -> -one.amount(currency) - one.writtenOff.getOrDefault(currency, 0L))
            .sum();
  }
}

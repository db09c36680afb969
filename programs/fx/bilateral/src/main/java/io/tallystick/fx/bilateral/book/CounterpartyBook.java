package io.tallystick.fx.bilateral.book;

import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The fixings, advices and receipts of one counterparty, each oldest first. */
public final class CounterpartyBook {
  /** One fewer than the name of a bank's entry has. */
  private static final int DERIVED_NAME_DIGITS = 11;

  /** Stored in snapshots, with the order's reference. */
  private static final String CHARGES = "charges on the return of ";

  /** A return that lacks more of its order is a partial return. */
  private static final int CHARGES_PERCENT_MAX = 5;

  private final String counterparty;
  private final Map<FixingName, Fixing> fixings = new LinkedHashMap<>();
  final Advices advices = new Advices(fixings);
  final CurrentFixings current = new CurrentFixings(fixings, advices);
  final Receipts receipts;
  Optional<PaymentStop> stop = Optional.empty();

  CounterpartyBook(String counterparty) {
    this.counterparty = counterparty;
    this.receipts = new Receipts(counterparty, fixings);
  }

  public String counterparty() {
    return counterparty;
  }

  public Optional<PaymentStop> stop() {
    return stop;
  }

  public Collection<Fixing> fixings() {
    return current.all();
  }

  public Optional<Fixing> fixing(FixingName name) {
    return current.find(name);
  }

  /** The fixings of a series that are not void, by number. */
  public List<Fixing> series(FixingName any) {
    return current.series(any);
  }

  Collection<Fixing> stored() {
    return fixings.values();
  }

  Optional<Fixing> stored(FixingName name) {
    return Optional.ofNullable(fixings.get(name));
  }

  /** The unused advices that state another amount than a net. */
  public List<Advice> differing(Fixing net) {
    return advices.differing(net);
  }

  /** Whether a debit is only what the banks have kept of a returned order, and so paid nobody. */
  public boolean isCharges(Receipt receipt) {
    return receipt.name().length() <= DERIVED_NAME_DIGITS
        && receipt.remittance().startsWith(CHARGES)
        && OrderReference.parse(counterparty, receipt.remittance().substring(CHARGES.length()))
            .flatMap(order -> leg(order.fixing(), receipt.amount().currency()))
            .map(
                leg -> receipt.amount().size() <= leg.amount().size() / 100.0 * CHARGES_PERCENT_MAX)
            .orElse(true);
  }

  public Collection<Advice> advices() {
    return advices.all();
  }

  /**
   * The counterparty's reference of a net: field 20C::NETT of the advice that agrees it, or else of
   * one that differs. A bank keeps its reference when it corrects the amount by telephone.
   */
  public Optional<String> theirNetting(Fixing net, String currency) {
    return net.leg(currency)
        .flatMap(leg -> advices.agreeing(net, leg).or(() -> advices.differing(net, leg)))
        .map(Advice::netting)
        .filter(reference -> !reference.isEmpty());
  }

  public Collection<Receipt> receipts() {
    return receipts.all();
  }

  public Stream<Receipt> openReceipts() {
    return receipts.open();
  }

  /**
   * The balance that its account must have in a currency: positive if we owe it, in minor units.
   */
  public long balance(String currency) {
    Stream<Amount> open =
        fixings.values().stream().flatMap(one -> one.legs().stream()).map(Leg::open);
    return Stream.concat(
            open.map(one -> one.with(-one.minor())), receipts().stream().map(Receipt::rest))
        .filter(one -> one.currency().equals(currency))
        .mapToLong(Amount::minor)
        .sum();
  }

  void put(Fixing fixing) {
    fixings.put(fixing.name(), fixing);
    current.watch(fixing);
  }

  void add(FixingEvent.Made terms, long atNs) {
    put(Fixing.of(terms, atNs));
    if (terms.basis() == FixingEvent.Basis.NET) {
      advices.pair(terms.valueDate());
    }
  }

  void voidFixing(Fixing fixing, Predicate<String> keepsAdvice, long atNs) {
    Checks.that(!fixing.has(Fixing.Mark.BEGUN), "a void competes with the first order for one id");
    advices.voiding(fixing, keepsAdvice);
    receipts.change(fixing.name(), receipt -> receipt.carriedFrom(fixing.name(), atNs));
    put(fixing.marked(Fixing.Mark.VOID, atNs));
    advices.pair(fixing.valueDate());
  }

  /** Removes a series unless it has changed after a time. Returns the fixings that it removed. */
  List<Fixing> retire(String series, long changedNs, long atNs) {
    List<Fixing> all =
        fixings.values().stream().filter(one -> one.name().series().equals(series)).toList();
    boolean isOpen = all.stream().anyMatch(one -> fixing(one.name()).orElseThrow().isOpen());
    current.expire();
    if (isOpen || all.stream().anyMatch(one -> one.changedNs() > changedNs)) {
      // The chain has taken the id that a void, a first order or a write-off would claim.
      all.forEach(one -> put(one.marked(Fixing.Mark.BEGUN, atNs)));
      return List.of();
    }
    current.retiring(series);
    for (Fixing fixing : all) {
      receipts.change(fixing.name(), receipt -> receipt.retiring(fixing.name()));
      fixings.remove(fixing.name());
    }
    receipts.forget(atNs);
    return all;
  }

  void apply(PaymentEvent event, long atNs) {
    if (event instanceof PaymentEvent.Ordered ordered) {
      settle(
          event.fixing(),
          ordered.amount(),
          atNs,
          (leg, size) -> leg.with(leg.orders().spent(ordered.attempt(), size), atNs));
    } else if (event instanceof PaymentEvent.WrittenOff off) {
      settle(event.fixing(), off.amount(), atNs, (leg, size) -> leg.writingOff(size, atNs));
    } else if (event instanceof PaymentEvent.Refunded refunded) {
      refund(refunded, atNs);
    } else if (event instanceof PaymentEvent.Stopped stopped) {
      changeOrders(
          event.fixing(),
          stopped.currency(),
          atNs,
          orders -> orders.spent(stopped.attempt(), orders.paidBy(stopped.attempt())));
    } else if (event instanceof PaymentEvent.Renewed renewed) {
      changeOrders(
          event.fixing(),
          renewed.currency(),
          atNs,
          orders ->
              renewed.attempt() > orders.attempt()
                  ? new Leg.Orders(renewed.attempt(), false, orders.standing())
                  : orders);
    } else if (event instanceof PaymentEvent.Released released) {
      stored(event.fixing()).ifPresent(fixing -> put(fixing.released(released, atNs)));
    } else if (event instanceof PaymentEvent.SetOff setOff) {
      current.add(setOff);
    }
  }

  void decide(CounterpartyEvent event, long atNs) {
    if (event instanceof CounterpartyEvent.Stopped stopped) {
      stop =
          Optional.of(new PaymentStop(counterparty, stopped.who(), Instant.ofEpochSecond(0, atNs)));
    } else if (event instanceof CounterpartyEvent.Resumed resumed) {
      stop = stop.filter(one -> !one.since().equals(resumed.stoppedAt()));
    } else if (event instanceof CounterpartyEvent.Released all) {
      for (FixingName name : all.payables()) {
        apply(
            new PaymentEvent.Released(
                name, all.exposure(), all.overdue(), all.limit(), all.despite()),
            atNs);
      }
    }
  }

  private Optional<Leg> leg(FixingName name, String currency) {
    return stored(name).flatMap(fixing -> fixing.leg(currency));
  }

  /** Settles a leg with money that has moved. A surplus becomes a receipt. */
  private void settle(
      FixingName name, Amount amount, long atNs, BiFunction<Leg, Long, Leg> effect) {
    Optional<Leg> leg = leg(name, amount.currency());
    long size = Math.min(amount.size(), leg.map(one -> one.open().size()).orElse(0L));
    leg.ifPresent(
        one ->
            put(fixings.get(name).with(effect.apply(one, size)).marked(Fixing.Mark.BEGUN, atNs)));
    receipts.derive(amount.sized(amount.size() - size), "more than was open of " + name, atNs);
  }

  private void changeOrders(
      FixingName name, String currency, long atNs, UnaryOperator<Leg.Orders> change) {
    leg(name, currency)
        .ifPresent(leg -> put(fixings.get(name).with(leg.with(change.apply(leg.orders()), atNs))));
  }

  /** The whole payable is open again. Charges that the banks have kept become a debit. */
  private void refund(PaymentEvent.Refunded event, long atNs) {
    Amount refund = event.refund();
    String order = new OrderReference(event.fixing(), event.attempt()).toString();
    String paidAfterAll =
        KeyedIds.hex(new Ids().digest(order + '/' + refund.currency()))
            .substring(0, DERIVED_NAME_DIGITS);
    if (refund.minor() < 0) {
      receipts.book(paidAfterAll, refund, order + " was paid after all", atNs);
      return;
    }
    long paid =
        leg(event.fixing(), refund.currency())
            .map(leg -> leg.orders().paidBy(event.attempt()))
            .orElse(0L);
    changeOrders(
        event.fixing(), refund.currency(), atNs, orders -> orders.spent(event.attempt(), 0));
    long difference = refund.minor() - paid + receipts.undo(paidAfterAll, atNs);
    receipts.derive(
        refund.with(difference), (difference < 0 ? CHARGES : "return of ") + order, atNs);
  }
}

package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.AdviceEvent;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Pairs one counterparty's advices with the equal amounts of our nets, whichever comes first. */
final class Advices {
  /** After both its arrival and its value date, an advice is kept this long. */
  private static final Duration KEPT = Duration.ofDays(30);

  private final Map<FixingName, Fixing> fixings;
  private final Map<Key, Advice> advices = new LinkedHashMap<>();

  /** Banks use their references again on other days. */
  private record Key(String reference, LocalDate valueDate, String currency) {
    static Key of(Advice advice) {
      return new Key(advice.reference(), advice.valueDate(), advice.amount().currency());
    }
  }

  Advices(Map<FixingName, Fixing> fixings) {
    this.fixings = fixings;
  }

  Collection<Advice> all() {
    return Collections.unmodifiableCollection(advices.values());
  }

  void put(Advice advice) {
    advices.put(Key.of(advice), advice);
  }

  void apply(AdviceEvent event, long atNs) {
    Instant oldest = Instant.ofEpochSecond(0, atNs).minus(KEPT);
    LocalDate oldestDay = LocalDate.ofInstant(oldest, ZoneOffset.UTC);
    advices
        .values()
        .removeIf(
            one -> one.valueDate().isBefore(oldestDay) && one.receivedNs() < atNs - KEPT.toNanos());
    if (event instanceof AdviceEvent.Received received) {
      receive(received, atNs);
    } else if (event instanceof AdviceEvent.Cancelled cancelled) {
      cancel(
          event.counterparty(),
          new Key(cancelled.reference(), cancelled.valueDate(), cancelled.currency()),
          atNs);
    }
  }

  private void receive(AdviceEvent.Received event, long atNs) {
    Advice advice =
        new Advice(
            event.counterparty(),
            event.reference(),
            event.valueDate(),
            event.amount(),
            Advice.State.OPEN,
            atNs,
            event.netting(),
            event.trades());
    Key key = Key.of(advice);
    if (!event.replaces().isEmpty() && !event.replaces().equals(event.reference())) {
      cancel(event.counterparty(), new Key(event.replaces(), key.valueDate, key.currency), atNs);
    }
    // Its cancellation may have overtaken it.
    if (!advices.containsKey(key) || advices.get(key).state() != Advice.State.CANCELLED) {
      unpair(key);
      put(advice);
      pair(key.valueDate);
    }
  }

  private void cancel(String counterparty, Key key, long atNs) {
    unpair(key);
    Amount none = new Amount(key.currency, 0, 0);
    put(
        new Advice(
            counterparty, key.reference, key.valueDate, none, Advice.State.CANCELLED, atNs, "", 0));
    pair(key.valueDate);
  }

  private void unpair(Key key) {
    for (Fixing fixing : nets(key.valueDate)) {
      fixing
          .leg(key.currency)
          .filter(leg -> leg.advice().equals(key.reference))
          .ifPresent(leg -> fixings.put(fixing.name(), fixing.with(leg.advisedBy(""))));
    }
  }

  /** A net that two people have agreed takes its advice too, which would else agree a later one. */
  void pair(LocalDate valueDate) {
    for (Fixing net : nets(valueDate)) {
      for (Leg leg : net.legs()) {
        if (leg.advice().isEmpty()) {
          open(valueDate, leg.amount()).ifPresent(advice -> use(advice, net.name(), leg));
        }
      }
    }
  }

  private Optional<Advice> open(LocalDate valueDate, Amount amount) {
    return advices.values().stream()
        .filter(
            one ->
                one.state() == Advice.State.OPEN
                    && one.valueDate().equals(valueDate)
                    && one.amount().equals(amount))
        .findFirst();
  }

  private void use(Advice advice, FixingName name, Leg leg) {
    put(advice.in(Advice.State.USED));
    fixings.put(name, fixings.get(name).with(leg.advisedBy(advice.reference())));
  }

  Optional<Advice> agreeing(Fixing net, Leg leg) {
    return Optional.ofNullable(advices.get(new Key(leg.advice(), net.valueDate(), leg.currency())));
  }

  /** The latest unused advice for the leg's value date and currency. */
  Optional<Advice> differing(Fixing net, Leg leg) {
    return advices.values().stream()
        .filter(
            one ->
                one.state() == Advice.State.OPEN
                    && one.valueDate().equals(net.valueDate())
                    && one.amount().currency().equals(leg.currency()))
        .max(Comparator.comparingLong(Advice::receivedNs));
  }

  /** The unused advices that state another amount than a net, in a currency that none agrees. */
  List<Advice> differing(Fixing net) {
    return advices.values().stream()
        .filter(one -> one.state() == Advice.State.OPEN && one.valueDate().equals(net.valueDate()))
        .filter(
            one ->
                net.leg(one.amount().currency())
                    .map(leg -> leg.advice().isEmpty())
                    .orElseGet(
                        () ->
                            one.amount().minor() != 0
                                && net.terms().amounts().contains(one.amount().with(0))))
        .toList();
  }

  /** Frees the advices of some currencies for the successor of a void net. */
  void voiding(Fixing net, Predicate<String> keepsAdvice) {
    for (Leg leg : net.legs()) {
      if (keepsAdvice.test(leg.currency())) {
        agreeing(net, leg).ifPresent(advice -> put(advice.in(Advice.State.OPEN)));
      }
    }
  }

  private List<Fixing> nets(LocalDate valueDate) {
    return fixings.values().stream()
        .filter(one -> one.isNet() && one.valueDate().equals(valueDate))
        .toList();
  }
}

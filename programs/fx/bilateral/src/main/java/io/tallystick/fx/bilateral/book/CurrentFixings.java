package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One counterparty's fixings as the rules see them: with their offsets and set-offs, and without an
 * agreement that a later advice contradicts. Events apply to the stored fixings, which lack all
 * three.
 */
final class CurrentFixings {
  private final Map<FixingName, Fixing> stored;
  private final Advices advices;
  private final List<PaymentEvent.SetOff> setOffs = new ArrayList<>();

  /** The differences of gross trades, and the nets that two people have agreed. */
  private final Set<FixingName> watched = new HashSet<>();

  /** The fixings that may differ from the stored ones; empty after a change. */
  private Optional<Map<FixingName, Fixing>> derived = Optional.empty();

  CurrentFixings(Map<FixingName, Fixing> stored, Advices advices) {
    this.stored = stored;
    this.advices = advices;
  }

  /** Call it before the stored fixings or the advices change. */
  void expire() {
    derived = Optional.empty();
  }

  /** Call it for each new fixing, and for each agreement. */
  void watch(Fixing fixing) {
    if (fixing.isGross()
        ? fixing.name().number() > 1
        : fixing.has(Fixing.Mark.AGREED_BY_OPERATORS)) {
      watched.add(fixing.name());
    }
  }

  /** Does nothing if either fixing has been retired. */
  void add(PaymentEvent.SetOff setOff) {
    if (stored.containsKey(setOff.fixing()) && stored.containsKey(setOff.receivable())) {
      setOffs.add(setOff);
    }
  }

  List<PaymentEvent.SetOff> setOffs() {
    return Collections.unmodifiableList(setOffs);
  }

  Collection<Fixing> all() {
    Map<FixingName, Fixing> changed = derived();
    return changed.isEmpty()
        ? Collections.unmodifiableCollection(stored.values())
        : stored.values().stream().map(one -> changed.getOrDefault(one.name(), one)).toList();
  }

  Optional<Fixing> find(FixingName name) {
    return Optional.ofNullable(derived().getOrDefault(name, stored.get(name)));
  }

  /** The fixings of a series that are not void, by number. */
  List<Fixing> series(FixingName any) {
    return storedSeries(any).stream().map(one -> find(one.name()).orElseThrow()).toList();
  }

  /** The numbers of a series have no gaps. */
  private List<Fixing> storedSeries(FixingName any) {
    FixingName name = any;
    while (name.number() > 1 && stored.containsKey(before(name))) {
      name = before(name);
    }
    return Stream.iterate(name, stored::containsKey, FixingName::next)
        .map(stored::get)
        .filter(one -> !one.has(Fixing.Mark.VOID))
        .toList();
  }

  private static FixingName before(FixingName name) {
    return new FixingName(name.counterparty(), name.series(), name.number() - 1);
  }

  /**
   * Makes the set-offs of a series final, since the other side must not reopen once it has gone.
   */
  void retiring(String series) {
    derive(new HashMap<>())
        .forEach(
            (setOff, size) -> {
              if (setOff.fixing().series().equals(series)
                  || setOff.receivable().series().equals(series)) {
                change(stored, setOff, leg -> leg.applying(size, leg.changedNs()));
                setOffs.removeIf(setOff::equals);
              }
            });
    watched.removeIf(name -> name.series().equals(series));
    expire();
  }

  private Map<FixingName, Fixing> derived() {
    if (derived.isEmpty()) {
      Map<FixingName, Fixing> changed = new HashMap<>();
      derive(changed);
      derived = Optional.of(changed);
    }
    return derived.get();
  }

  /** Returns the minor units for which each set-off holds. */
  private Map<PaymentEvent.SetOff, Long> derive(Map<FixingName, Fixing> changed) {
    for (FixingName name : watched) {
      Fixing fixing = stored.get(name);
      if (fixing.isGross()) {
        Offsets.within(storedSeries(name)).forEach(one -> changed.put(one.name(), one));
      } else if (isContradicted(fixing)) {
        changed.put(name, fixing.withoutAgreement());
      }
    }
    Map<PaymentEvent.SetOff, Long> sizes = new LinkedHashMap<>();
    for (PaymentEvent.SetOff setOff : setOffs) {
      long size =
          Offsets.size(
              setOff,
              changed.computeIfAbsent(setOff.fixing(), stored::get),
              changed.computeIfAbsent(setOff.receivable(), stored::get));
      if (size > 0) {
        change(changed, setOff, leg -> Offsets.setOff(leg, size));
      }
      sizes.merge(setOff, size, Long::sum);
    }
    return sizes;
  }

  private boolean isContradicted(Fixing net) {
    return net.openPayables().findAny().isPresent()
        && advices.differing(net).stream().anyMatch(one -> one.receivedNs() > net.seenNs());
  }

  private static void change(
      Map<FixingName, Fixing> fixings, PaymentEvent.SetOff setOff, UnaryOperator<Leg> change) {
    for (FixingName name : List.of(setOff.fixing(), setOff.receivable())) {
      Fixing fixing = fixings.get(name);
      fixing
          .leg(setOff.amount().currency())
          .ifPresent(leg -> fixings.put(name, fixing.with(change.apply(leg))));
    }
  }
}

package io.tallystick.cards.scheme.ledger;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Looks up one transfer for each of many things, in one request. */
public final class Lookups {
  private Lookups() {}

  /** Those of the things whose transfer has settled, in their order. */
  public static <T> Map<T, Settled> settled(
      Ledger ledger, Collection<T> things, Function<T, Id> id) {
    Iterator<Lookup> found = ledger.findAll(things.stream().map(id).toList()).iterator();
    Map<T, Settled> settled = new LinkedHashMap<>();
    things.forEach(thing -> found.next().transfer().ifPresent(row -> settled.put(thing, row)));
    return settled;
  }
}

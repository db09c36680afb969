package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.file.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a card's authorisations by code or RRN without a scan. It is brought up to date only by a
 * search, since the acceptor never searches. Not thread-safe.
 */
final class ReferenceIndex {
  private final Map<Long, Authorisation> byNetworkId;
  private final List<Long> changed = new ArrayList<>();

  /** May also list authorisations whose status has changed, or that another has replaced. */
  private final Map<Key, Set<Authorisation>> listed = new HashMap<>();

  private record Key(String acquirer, Field field, String reference, Authorisation.Status status) {}

  ReferenceIndex(Map<Long, Authorisation> byNetworkId) {
    this.byNetworkId = byNetworkId;
  }

  void changed(long networkId) {
    changed.add(networkId);
  }

  /** The only open candidate; if none is open, the only expired one. */
  Optional<Authorisation> only(String acquirer, Field field, String reference) {
    if (reference.isEmpty()) {
      return Optional.empty();
    }
    changed.stream().distinct().map(byNetworkId::get).filter(Objects::nonNull).forEach(this::list);
    changed.clear();
    List<Authorisation> candidates =
        firstTwo(new Key(acquirer, field, reference, Authorisation.Status.OPEN));
    if (candidates.isEmpty()) {
      candidates = firstTwo(new Key(acquirer, field, reference, Authorisation.Status.EXPIRED));
    }
    return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
  }

  private void list(Authorisation one) {
    if (!one.isDeclined() && (one.isOpen() || one.status() == Authorisation.Status.EXPIRED)) {
      one.codes().forEach(code -> list(one, Field.AUTHORISATION, code));
      one.rrns().forEach(rrn -> list(one, Field.RRN, rrn));
    }
  }

  private void list(Authorisation one, Field field, String reference) {
    Key key = new Key(one.request().acquirer(), field, reference, one.status());
    listed.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(one);
  }

  private List<Authorisation> firstTwo(Key key) {
    List<Authorisation> found = new ArrayList<>();
    Iterator<Authorisation> candidates = listed.getOrDefault(key, Set.of()).iterator();
    while (found.size() < 2 && candidates.hasNext()) {
      Authorisation one = candidates.next();
      if (one.status() == key.status() && one.equals(byNetworkId.get(one.networkId()))) {
        found.add(one);
      } else {
        candidates.remove();
      }
    }
    return found;
  }
}

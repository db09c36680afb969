package io.tallystick.cards.scheme.card;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The authorisations of one card whose holds a request is about to post. The ledger may refuse a
 * post, and decides how much a renewal holds, so their next state is unknown until it responds.
 */
public final class PlannedPosts {
  private final Set<Long> networkIds = new HashSet<>();
  private final Set<String> codes = new HashSet<>();
  private final Set<String> rrns = new HashSet<>();

  /**
   * Adds a post.
   *
   * @param found empty if no history was read, since all of the card's sales have known network ids
   */
  public void add(long networkId, Optional<Authorisation> found) {
    networkIds.add(networkId);
    found.map(Authorisation::codes).ifPresent(codes::addAll);
    found.map(Authorisation::rrns).ifPresent(rrns::addAll);
  }

  /**
   * Whether their outcome can change the match of a sale.
   *
   * @param found its match before these posts
   */
  public boolean affect(References sale, Optional<Authorisation> found) {
    boolean isByNetworkId = found.isPresent() && found.get().networkId() == sale.networkId();
    return networkIds.contains(sale.networkId())
        || (!isByNetworkId && (codes.contains(sale.code()) || rrns.contains(sale.rrn())));
  }
}

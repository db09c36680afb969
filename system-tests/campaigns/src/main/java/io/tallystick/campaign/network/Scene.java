package io.tallystick.campaign.network;

import java.util.Map;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * What a case acts on while its callers are paying.
 *
 * @param requestedMs the value of {@code --seconds}, which replaces the case's own duration
 */
record Scene(
    RoutedCluster cluster,
    Map<Role, Integer> nodes,
    Traffic traffic,
    NodeWatch watch,
    HoldWatch holds,
    OptionalLong requestedMs,
    RandomGenerator random,
    CaseLog log) {
  RoutedNode node(Role role) {
    return cluster.node(nodes.get(role));
  }
}

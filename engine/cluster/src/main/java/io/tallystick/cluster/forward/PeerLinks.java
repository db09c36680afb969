package io.tallystick.cluster.forward;

import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.settlement.ClockReading;

/**
 * A replica's view of its peers, for its other parts.
 *
 * @param clocks converts readings of this node's clock, and of those of peers with a direct link
 */
public record PeerLinks(
    Connectivity connectivity, ClockReading.Converter clocks, ForwardedRoute forwarded) {}

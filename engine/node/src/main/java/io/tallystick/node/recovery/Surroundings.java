package io.tallystick.node.recovery;

import io.tallystick.config.NodeConfiguration;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.cluster.PeerProbe;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a recovery uses beside its sources.
 *
 * @param peers asks the other nodes, from this node's address; so only while this node is stopped
 * @param wallNanos nanoseconds since 1970
 */
public record Surroundings(
    NodeConfiguration configuration,
    Supplier<List<PeerProbe.Peer>> peers,
    LongSupplier wallNanos,
    VerifyProgress progress) {}

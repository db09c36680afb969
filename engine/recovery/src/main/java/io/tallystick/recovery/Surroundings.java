package io.tallystick.recovery;

import io.tallystick.config.NodeConfiguration;
import io.tallystick.recovery.verify.VerifyProgress;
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
    Supplier<PeerAnswers> peers,
    LongSupplier wallNanos,
    VerifyProgress progress) {}

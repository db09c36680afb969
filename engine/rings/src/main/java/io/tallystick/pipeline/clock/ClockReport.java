package io.tallystick.pipeline.clock;

import java.util.OptionalLong;

/**
 * A node's clocks at one instant, in nanoseconds since 1970.
 *
 * @param steadyNanos its {@link SteadyClock}
 * @param agreedNanos continued from the last time on which a majority agreed; empty if the node
 *     knows none
 */
public record ClockReport(long wallNanos, long steadyNanos, OptionalLong agreedNanos) {}

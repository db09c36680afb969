package io.tallystick.load.driver;

import io.tallystick.api.status.StatusDocument;
import java.util.OptionalDouble;

/**
 * Measurements at the end of one second of a run.
 *
 * @param status status of the server; null if it did not answer
 * @param use cumulative resource use of the processes
 * @param pausedSeconds total garbage collection pauses of the server since its start; empty if it
 *     does not report them
 * @param latency latencies of the requests answered within that second
 */
record Sample(
    StatusDocument status,
    ServerMeter.Reading use,
    OptionalDouble pausedSeconds,
    SecondLatency latency) {}

package io.tallystick.campaign.network;

/**
 * A request from its first attempt until it succeeded, in readings of {@link System#nanoTime()}.
 */
record Call(long beganNanos, long endedNanos) {}

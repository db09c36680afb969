package io.tallystick.campaign.network;

/** A payment from its first attempt until it settled, in readings of {@link System#nanoTime()}. */
record Call(long beganNanos, long endedNanos) {}

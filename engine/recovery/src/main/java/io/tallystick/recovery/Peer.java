package io.tallystick.recovery;

import io.tallystick.config.NodeAddress;

/**
 * Another node of the list of peers, as a recovery finds it.
 *
 * @param hasAnswered whether it reported who it is
 * @param isListening whether a process accepts connections at its address
 * @param state its answer, or the reason for its silence, for the operator
 */
public record Peer(
    int node, NodeAddress address, boolean hasAnswered, boolean isListening, String state) {}

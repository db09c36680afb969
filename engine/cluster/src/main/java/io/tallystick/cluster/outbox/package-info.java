/**
 * Sends what waits for another node in one message for each round, since a message between nodes
 * costs far more CPU time than a transfer in it. Uses {@code cluster.link} and {@code ordering}.
 */
package io.tallystick.cluster.outbox;

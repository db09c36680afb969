/**
 * Sends what waits for another node in one message for each lane and round, since a message between
 * nodes costs far more CPU time than a transfer in it. Uses {@code cluster.wire}, {@code
 * cluster.lanes} and {@code ordering}.
 */
package io.tallystick.cluster.outbox;

package io.tallystick.campaign.nodes;

/**
 * One kill of a leader.
 *
 * @param number from 1
 * @param node the killed leader
 * @param newSettledMs from the kill until a client received the response to a body that it first
 *     sent after the kill
 * @param backMs from the restart of the killed node until it was ready and had applied everything
 *     that was settled at that time
 */
record FailoverRun(int number, int node, long newSettledMs, long backMs) {}

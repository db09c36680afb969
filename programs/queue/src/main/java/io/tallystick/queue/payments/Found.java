package io.tallystick.queue.payments;

/**
 * The best selection that a search has found.
 *
 * @param optimal whether no other selection in its scope settles more value
 */
public record Found(Selection selection, boolean optimal) {}

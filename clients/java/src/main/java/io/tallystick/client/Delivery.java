package io.tallystick.client;

/**
 * The response to a submission.
 *
 * @param followsLoss whether an earlier attempt had an unknown outcome; that copy may still arrive
 */
record Delivery<T>(T response, boolean followsLoss) {}

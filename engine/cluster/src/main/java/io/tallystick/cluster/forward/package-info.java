/**
 * Forwards requests to the leader: {@link io.tallystick.cluster.forward.ForwardingIntake} sends,
 * and {@link io.tallystick.cluster.forward.ForwardedIntake} receives.
 *
 * <p>Uses {@code settlement}, {@code ordering} and {@code cluster.wire}. A request is forwarded at
 * most once, and each message is proposed at most once. Without a response the outcome is unknown.
 */
package io.tallystick.cluster.forward;

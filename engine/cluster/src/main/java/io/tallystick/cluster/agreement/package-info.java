/**
 * Compares the batches that replicas have created from the same log. Headers are linked by hashes,
 * so two replicas with equal hashes at one height are equal at all lower heights.
 *
 * <p>{@link io.tallystick.cluster.agreement.AgreementBook} decides, and {@link
 * io.tallystick.cluster.agreement.Agreement} exchanges the hashes. Uses {@code ordering}, {@code
 * cluster.wire} and the local store. A replica that differs from a majority stops.
 */
package io.tallystick.cluster.agreement;

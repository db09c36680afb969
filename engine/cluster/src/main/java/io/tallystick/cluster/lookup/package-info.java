/**
 * Lookups by nodes without a replica: {@link io.tallystick.cluster.lookup.RemoteLookups} sends
 * questions, and {@link io.tallystick.cluster.lookup.LookupServer} answers them on a replica.
 *
 * <p>Uses {@code settlement} and {@code cluster.wire}. Every answer is read after a read barrier.
 */
package io.tallystick.cluster.lookup;

/**
 * The direct link: one TCP connection for each pair of replicas, for Raft's entries and their
 * acknowledgements. A message on it takes a third of the CPU time of one through Artery.
 *
 * <p>Nothing depends on a link but speed and the times of stages. It may lose messages whenever it
 * closes, and without it the same messages take Artery. Uses {@code cluster.wire} and {@code
 * ordering}.
 */
package io.tallystick.cluster.link;

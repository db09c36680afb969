/**
 * What all system tests share.
 *
 * <ul>
 *   <li>{@link io.tallystick.system.Launcher} runs commands of the built package.
 *   <li>{@link io.tallystick.system.TestNode} and {@link io.tallystick.system.TestCluster} start
 *       nodes, through the launcher or in this process.
 *   <li>{@link io.tallystick.system.SharedCassandra} provides keyspaces in the run's one Cassandra.
 *   <li>{@link io.tallystick.system.FreePorts} reserves ports.
 * </ul>
 *
 * <p>Several JVMs run test classes at the same time, so a test shares no folder, port or keyspace.
 */
package io.tallystick.system;

/** Kills a single node and its Cassandra under load, round after round. */
package io.tallystick.campaign.crash;

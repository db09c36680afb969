/**
 * Judges a cluster's service during faults of its network and machines: {@code campaign --network}.
 */
package io.tallystick.campaign.network;

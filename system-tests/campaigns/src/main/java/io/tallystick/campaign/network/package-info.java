/** Judges a cluster's service during faults of its network: {@code campaign --network}. */
package io.tallystick.campaign.network;

/**
 * Measures a group of nodes on this machine: its throughput compared with a single node, write
 * outages after kills, and the cost of gateways.
 */
package io.tallystick.campaign.nodes;

/**
 * The operator campaign: while links are cut, names do not resolve and machines reboot or lose
 * their disks, an operator runs the recovery guide's commands on three real nodes, often wrongly.
 */
package io.tallystick.campaign.operator;

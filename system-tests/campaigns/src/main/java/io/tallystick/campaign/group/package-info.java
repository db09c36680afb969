/**
 * The fault campaign: runs a group of real nodes under load while processes die or freeze, links
 * break, disks fill up and files are corrupted, and then checks that no acknowledged transfer was
 * lost.
 */
package io.tallystick.campaign.group;

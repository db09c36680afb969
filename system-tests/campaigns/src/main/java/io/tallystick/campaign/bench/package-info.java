/** What campaigns share: their command, checks of whole nodes, faulty links, disks and files. */
package io.tallystick.campaign.bench;

/** The stored form of the servers' leases, which the programs write and {@code status} reads. */
package io.tallystick.options.lease;

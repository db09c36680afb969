/**
 * Members' net positions by currency and value date, and their funding. Pure except for {@link
 * io.tallystick.fx.club.net.Nets}.
 *
 * <p>Invariants: in each currency and value date the net positions of all members add up to zero.
 * Instalments add up to what is due.
 */
package io.tallystick.fx.club.net;

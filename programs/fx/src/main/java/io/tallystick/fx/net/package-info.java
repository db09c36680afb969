/**
 * Members' net positions by currency and value date, and their funding. Uses {@code base}, {@code
 * fx.currency} and {@code fx.trade}. Pure except for {@link io.tallystick.fx.net.Nets}.
 *
 * <p>Invariants: in each currency and value date the net positions of all members add up to zero.
 * Instalments add up to what is due.
 */
package io.tallystick.fx.net;

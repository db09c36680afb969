/**
 * Currency pairs and amounts in minor units. Uses {@code base} alone. Invariant: an amount is
 * parsed exactly or refused, never rounded.
 */
package io.tallystick.fx.currency;

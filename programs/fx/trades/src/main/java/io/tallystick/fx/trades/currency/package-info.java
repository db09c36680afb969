/**
 * Currency pairs and amounts in minor units. Invariant: an amount is parsed exactly or refused,
 * never rounded.
 */
package io.tallystick.fx.trades.currency;

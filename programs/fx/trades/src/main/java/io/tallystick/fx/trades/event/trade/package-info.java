/**
 * The events of a trade, from its capture to its end. All are transfers of 0. A refusal burns an
 * id, so ids have an attempt number, from 0. Pure.
 */
package io.tallystick.fx.trades.event.trade;

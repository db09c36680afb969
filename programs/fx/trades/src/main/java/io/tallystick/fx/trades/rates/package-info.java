/** Dollar rates and haircuts, and the valuation of amounts by them. Pure. */
package io.tallystick.fx.trades.rates;

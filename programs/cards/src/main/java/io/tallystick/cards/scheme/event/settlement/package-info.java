/** The events of windows and their settlement, and of members' debts, collateral and suspension. */
package io.tallystick.cards.scheme.event.settlement;

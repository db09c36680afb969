/** Members' money outside the windows: pay-ins, pay-outs and their gate, collateral and debts. */
package io.tallystick.cards.settlement.payment;

/** Checks that credits to members and cards have their approval, bank entry or record. */
package io.tallystick.cards.settlement.audit;

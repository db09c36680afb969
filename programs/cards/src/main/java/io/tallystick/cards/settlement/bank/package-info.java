/** Card clearing's connection to its settlement banks: members' money, and the tables. */
package io.tallystick.cards.settlement.bank;

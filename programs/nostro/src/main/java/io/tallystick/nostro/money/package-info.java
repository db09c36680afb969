/**
 * Members' money as settlement banks require it from a program, with the accounts, ids, debts and
 * approvals that all later packages use. Ids follow from business events, so a file may be read
 * repeatedly and by several programs at once.
 */
package io.tallystick.nostro.money;

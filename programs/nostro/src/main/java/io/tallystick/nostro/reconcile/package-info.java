/** Compares nostro accounts as the bank reports them with members' money in the ledger. */
package io.tallystick.nostro.reconcile;

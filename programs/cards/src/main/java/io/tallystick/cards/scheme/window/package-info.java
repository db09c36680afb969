/**
 * Windows as the ledger stores them: their states, nets and shortfalls, and the suspension of
 * members. {@code settlement.closing} advances them.
 */
package io.tallystick.cards.scheme.window;

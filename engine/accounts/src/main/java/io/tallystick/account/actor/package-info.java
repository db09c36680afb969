/**
 * The actor of an ordinary account ({@code AccountActor}), and the entry point for requests to all
 * account actors.
 *
 * <p>Uses {@code pipeline} and the other packages of {@code account}. Never blocks. Debits by
 * anyone but the owner go directly to the ledger, which refuses them, so they never count towards
 * the owner's limits.
 */
package io.tallystick.account.actor;

/**
 * Account actors: their commands and responses, and the interface through which they use the
 * engine.
 *
 * <p>Each single transfer passes an actor of the account that it debits. Most accounts have a thin
 * actor, which only limits the number of transfers in flight ({@code actor}). A guarded account has
 * a single actor in the whole cluster, which grants debits according to the account's policy
 * ({@code guard}).
 *
 * <p>Uses {@code settlement}, {@code participant} and {@code protocol}. Nothing here blocks.
 */
package io.tallystick.account;

/**
 * Account actors: their commands and responses, and the interface through which they use the
 * engine.
 *
 * <p>Each single transfer is a message to the one actor of the account that it debits. The actor of
 * an ordinary account orders its transfers and limits the number in flight ({@code actor}). That of
 * a guarded account grants debits according to the account's policy ({@code guard}).
 *
 * <p>Uses {@code settlement}, {@code participant} and {@code protocol}. Nothing here blocks.
 */
package io.tallystick.account;

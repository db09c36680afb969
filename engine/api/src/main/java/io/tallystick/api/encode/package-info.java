/**
 * Encoding of results and views as JSON or binary responses.
 *
 * <p>Uses {@code settlement}, {@code ledger} and {@code api.format}. Accounts and participants
 * appear under the caller's names for them.
 */
package io.tallystick.api.encode;

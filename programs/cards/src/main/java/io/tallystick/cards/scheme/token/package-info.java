/**
 * Card tokens, which replace card numbers everywhere except in clearing files.
 *
 * <p>Uses {@code file} for the token's form. Invariants: the same card and key always have the same
 * token; without the key, a token does not reveal the number; keys leave this package only in a
 * PKCS#12 file.
 */
package io.tallystick.cards.scheme.token;

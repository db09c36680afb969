package io.tallystick.cards.scheme.file;

/**
 * The tokens and first digits of a card number.
 *
 * @param token the network's token, {@code tok:FIRST:HMAC:LAST}
 * @param issuerToken token with the issuer's own key; empty if there is none
 * @param first the first 6 digits, or 8 if the number has at least 16
 */
public record SealedCard(String token, String issuerToken, String first) {}

package io.tallystick.cards.scheme.file;

/**
 * The tokens and first digits of a card number.
 *
 * @param token the network's token, {@code tok:FIRST:HMAC:LAST}
 * @param issuerToken token with the issuer's own key; empty if there is none
 * @param first the first 6 digits, or 8 if the number has at least 16
 * @param hidden digits 7 and 8 of a shorter number; otherwise, and for a token, empty. They must
 *     not be stored or shown, since with the token they could reveal the number
 */
public record SealedCard(String token, String issuerToken, String first, String hidden) {
  public SealedCard(String token, String issuerToken, String first) {
    this(token, issuerToken, first, "");
  }

  @Override
  public String toString() {
    return token;
  }
}

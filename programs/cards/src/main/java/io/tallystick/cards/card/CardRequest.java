package io.tallystick.cards.card;

import io.tallystick.cards.file.Kind;

/**
 * A well-formed message from an admitted acquirer, without the card number.
 *
 * @param first the card's first digits; empty if its number fails the Luhn check
 * @param acquirer the member
 * @param amount minor units; for a reversal, what remains of its original
 * @param currency three letters; empty if ISO 4217 lacks the number
 * @param networkId of the authorisation that it refers to; 0 for none
 * @param authorisationCode of an advice; otherwise empty
 * @param originalStan of a reversal; otherwise empty
 */
public record CardRequest(
    MessageType type,
    MessageKey key,
    String first,
    String acquirer,
    Kind kind,
    long amount,
    String currency,
    long networkId,
    String authorisationCode,
    String originalStan,
    Acceptance acceptance) {

  /** Whether it is a refund, or a first request for an amount of 0. */
  public boolean holdsNothing() {
    return !kind.isDebit() || (amount == 0 && type != MessageType.INCREMENT);
  }

  /** Whether this reversal identifies its original by the network id alone. */
  public boolean reversesByNetworkId() {
    return networkId != 0 && Integer.parseInt(originalStan) == 0;
  }

  /** The advice that reverses all of this request. */
  public CardRequest reversal() {
    return new CardRequest(
        MessageType.REVERSAL_ADVICE,
        key,
        first,
        acquirer,
        kind,
        0,
        currency,
        0,
        "",
        key.stan(),
        acceptance);
  }
}

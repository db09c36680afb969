package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.ResponseCode;

/**
 * The response to a request.
 *
 * @param networkId 0 for none
 * @param authorisationCode empty for none
 * @param amount minor units that a partial approval has approved
 * @param digits element 39. An issuer may send any, and {@code code} is then the nearest
 * @param chipData the issuer's element 55; empty for none
 */
public record CardResponse(
    ResponseCode code,
    long networkId,
    String authorisationCode,
    long amount,
    String digits,
    String chipData) {
  public CardResponse(ResponseCode code, long networkId, String authorisationCode, long amount) {
    this(code, networkId, authorisationCode, amount, code.digits(), "");
  }

  public CardResponse withChipData(String data) {
    return new CardResponse(code, networkId, authorisationCode, amount, digits, data);
  }

  /** Without the chip data, which is never logged. */
  @Override
  public String toString() {
    return "CardResponse[%s, %d, %s, %d]".formatted(digits, networkId, authorisationCode, amount);
  }

  public static CardResponse of(ResponseCode code) {
    return new CardResponse(code, 0, "", 0);
  }
}

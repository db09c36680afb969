package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.iso8583.CopiedElements;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;

/**
 * The response to a request.
 *
 * @param networkId 0 for none
 * @param authorisationCode empty for none
 * @param amount minor units that a partial approval has approved
 * @param digits element 39. An issuer may send any, and {@code code} is then the nearest
 * @param elements further ones, such as the issuer's chip data
 * @param isOfIssuer whether it passes an issuer's decision on, which may lack element 38
 */
public record CardResponse(
    ResponseCode code,
    long networkId,
    String authorisationCode,
    long amount,
    String digits,
    CopiedElements elements,
    boolean isOfIssuer) {
  /** Element 39 of an approval without the cashback. */
  public static final String PURCHASE_ONLY = "87";

  public CardResponse(ResponseCode code, long networkId, String authorisationCode, long amount) {
    this(code, networkId, authorisationCode, amount, code.digits(), CopiedElements.NONE, false);
  }

  public CardResponse with(CopiedElements data) {
    return new CardResponse(code, networkId, authorisationCode, amount, digits, data, isOfIssuer);
  }

  /** Without the further elements, which are never logged. */
  @Override
  public String toString() {
    return "CardResponse[%s, %d, %s, %d]".formatted(digits, networkId, authorisationCode, amount);
  }

  public static CardResponse of(ResponseCode code) {
    return new CardResponse(code, 0, "", 0);
  }

  /** Names an element by its number on the wire. */
  public static CardResponse formatError(int element) {
    return of(ResponseCode.FORMAT_ERROR)
        .with(CopiedElements.of(Elements.RESPONSE_DATA, MessageDraft.digits(element, 3)));
  }
}

package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.util.List;
import java.util.regex.Pattern;

/** A response, begun while its request is still readable. It never has element 2 or a track. */
final class ResponseDraft {
  private static final List<Integer> ECHOED =
      List.of(
          Elements.PROCESSING_CODE,
          Elements.AMOUNT,
          Elements.TRANSMITTED,
          Elements.STAN,
          Elements.LOCAL_TIME,
          Elements.LOCAL_DATE,
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.TERMINAL,
          Elements.MERCHANT,
          Elements.CURRENCY,
          Elements.MANAGEMENT_CODE,
          Elements.ORIGINAL);

  /** In element 54: the default account, and the amount type of the original amount. */
  private static final String REQUESTED_AMOUNT = "0057";

  /** Up to five amounts of 20 characters, none of which is the original one. Six are allowed. */
  private static final Pattern LACKS_REQUESTED = Pattern.compile("(..(?!57).{18}){0,5}");

  private final MessageDraft message;
  private final Dialect dialect;

  /** Element 54 of a partial approval. */
  private final String requested;

  ResponseDraft(ReceivedMessage request) {
    dialect = request.dialect();
    message = new MessageDraft(RequestRules.type(request) + Management.TO_RESPONSE);
    for (int element : ECHOED) {
      // If the bitmap omits a card number that was sent, its digits are read as elements 3 and 4.
      if (request.has(element)
          && (element > Elements.AMOUNT || request.has(Elements.CARD_NUMBER))) {
        message.set(element, request.text(element));
      }
    }
    requested =
        REQUESTED_AMOUNT + request.text(Elements.CURRENCY) + 'C' + request.text(Elements.AMOUNT);
  }

  byte[] frame(CardResponse response) {
    message.set(Elements.RESPONSE_CODE, response.digits());
    List<Integer> lost = response.elements().lostIn(dialect);
    response.elements().copyTo(message, element -> !lost.contains(element));
    if (response.networkId() != 0) {
      if (!response.isOfIssuer() || !response.authorisationCode().isEmpty()) {
        message.set(Elements.AUTHORISATION_CODE, response.authorisationCode());
      }
      message.set(Elements.NETWORK_ID, Long.toString(response.networkId()));
    }
    if (response.code() == ResponseCode.PARTIALLY_APPROVED) {
      message.set(Elements.AMOUNT, response.amount());
      message.set(
          Elements.ADDITIONAL_AMOUNTS,
          withRequested(response.elements().text(Elements.ADDITIONAL_AMOUNTS)));
    } else if (response.digits().equals(CardResponse.PURCHASE_ONLY)) {
      message.set(Elements.AMOUNT, response.amount());
    }
    return message.frame(dialect);
  }

  private String withRequested(String amounts) {
    return LACKS_REQUESTED.matcher(amounts).matches() ? amounts + requested : amounts;
  }
}

package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The elements of an acquirer's message that travel on. They stay in memory until it is decided.
 */
public final class Payload {
  /** Others, such as a MAC or a network's private data, concern only the acquirer's link. */
  private static final List<Integer> FORWARDED =
      List.of(
          Elements.CARD_NUMBER,
          Elements.PROCESSING_CODE,
          Elements.AMOUNT,
          Elements.TRANSMITTED,
          Elements.LOCAL_TIME,
          Elements.LOCAL_DATE,
          Elements.EXPIRY,
          Elements.MCC,
          Elements.ACQUIRER_COUNTRY,
          Elements.ENTRY_MODE,
          Elements.CARD_SEQUENCE,
          Elements.CONDITION_CODE,
          Elements.TRACK_2,
          Elements.SERVICE_CODE,
          Elements.TERMINAL,
          Elements.MERCHANT,
          Elements.MERCHANT_NAME,
          Elements.TRACK_1,
          Elements.PRIVATE_DATA,
          Elements.CURRENCY,
          Elements.CHIP_DATA);

  private final Map<Integer, byte[]> elements = new HashMap<>();
  private final boolean hasPin;
  private final String response;

  private Payload(ReceivedMessage message) {
    for (int element : FORWARDED) {
      if (message.has(element)) {
        elements.put(element, message.bytes(element));
      }
    }
    if (!message.expiry().isEmpty()) {
      elements.putIfAbsent(Elements.EXPIRY, message.expiry().getBytes(StandardCharsets.ISO_8859_1));
    }
    hasPin = message.has(Elements.PIN_BLOCK);
    response = message.text(Elements.RESPONSE_CODE);
  }

  /** Copies from a well-formed message. */
  public static Payload of(ReceivedMessage message) {
    return new Payload(message);
  }

  /** The first element to be forwarded that some dialect cannot carry. */
  public static OptionalInt fault(ReceivedMessage message) {
    return FORWARDED.stream()
        .mapToInt(element -> element)
        .filter(element -> message.has(element) && !message.isPortable(element))
        .findFirst();
  }

  boolean hasPin() {
    return hasPin;
  }

  byte[] cardNumber() {
    return elements.get(Elements.CARD_NUMBER);
  }

  void copyTo(MessageDraft draft) {
    elements.forEach(draft::set);
  }

  /** The part of a request or an advice that is stored. */
  RoutedMessage stored(CardRequest request, Id id, String issuer) {
    MessageKey key = request.key();
    return new RoutedMessage(
        id,
        request.type(),
        issuer,
        request.kind(),
        request.amount(),
        request.currency(),
        request.authorisationCode().strip(),
        adviceResponse(request.type()),
        new RoutedMessage.Origin(key.bin(), key.stan(), text(Elements.TRANSMITTED), key.rrn()),
        new RoutedMessage.PointOfSale(
            text(Elements.PROCESSING_CODE),
            text(Elements.LOCAL_TIME),
            text(Elements.LOCAL_DATE),
            text(Elements.MCC),
            text(Elements.ENTRY_MODE),
            key.terminal(),
            request.acceptance().merchant(),
            request.acceptance().name()));
  }

  private String adviceResponse(MessageType type) {
    if (type.isAdvice() && IssuerAnswer.isResponseCode(response)) {
      return response;
    }
    return type == MessageType.DECLINE_ADVICE ? ResponseCode.ISSUER_OVER_LIMIT.digits() : "";
  }

  private String text(int element) {
    return new String(elements.getOrDefault(element, new byte[0]), StandardCharsets.ISO_8859_1);
  }

  void erase() {
    elements.values().forEach(bytes -> Arrays.fill(bytes, (byte) 0));
  }
}

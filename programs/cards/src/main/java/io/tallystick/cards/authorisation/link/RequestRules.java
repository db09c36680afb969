package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.ReceivedMessage;
import java.time.Month;
import java.time.MonthDay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** The format of the messages that acquirers send. */
final class RequestRules {
  static final int AUTHORISATION = 100;
  static final int ADVICE = 120;
  static final int REVERSAL = 400;
  static final int REVERSAL_ADVICE = 420;

  /** Digits of an amount, and where the original's trace number is in element 90. */
  static final int AMOUNT_DIGITS = 12;

  private static final int ORIGINAL_STAN_FROM = 4;
  private static final int ORIGINAL_STAN_TO = 10;

  private static final int CARD_DIGITS_MIN = 12;
  private static final int CARD_DIGITS_MAX = 19;
  private static final int ACQUIRER_DIGITS_MAX = 11;
  private static final int NETWORK_ID_DIGITS = 15;

  private static final List<Integer> OF_AUTHORISATION =
      List.of(
          Elements.CARD_NUMBER,
          Elements.PROCESSING_CODE,
          Elements.AMOUNT,
          Elements.TRANSMITTED,
          Elements.STAN,
          Elements.LOCAL_TIME,
          Elements.LOCAL_DATE,
          Elements.EXPIRY,
          Elements.MCC,
          Elements.ENTRY_MODE,
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.TERMINAL,
          Elements.MERCHANT,
          Elements.MERCHANT_NAME,
          Elements.CURRENCY);

  private static final List<Integer> OF_REVERSAL =
      List.of(
          Elements.CARD_NUMBER,
          Elements.PROCESSING_CODE,
          Elements.AMOUNT,
          Elements.TRANSMITTED,
          Elements.STAN,
          Elements.LOCAL_DATE,
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.TERMINAL,
          Elements.CURRENCY,
          Elements.ORIGINAL);

  private static final Map<Integer, List<Integer>> MANDATORY =
      Map.of(
          AUTHORISATION,
          OF_AUTHORISATION,
          ADVICE,
          Stream.concat(OF_AUTHORISATION.stream(), Stream.of(Elements.AUTHORISATION_CODE))
              .sorted()
              .toList(),
          REVERSAL,
          OF_REVERSAL,
          REVERSAL_ADVICE,
          OF_REVERSAL,
          Management.REQUEST,
          List.of(Elements.TRANSMITTED, Elements.STAN, Elements.MANAGEMENT_CODE));

  /** Approvals in element 39: those of ISO 8583, purchase only (87), and offline by the chip. */
  private static final Set<String> APPROVALS =
      Set.of("00", "08", "10", "11", "16", "87", "Y1", "Y3");

  /** Elements that are stored or returned. */
  private static final List<Integer> TEXTS =
      List.of(
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.MERCHANT,
          Elements.MERCHANT_NAME,
          Elements.NETWORK_ID);

  /** An issuer's host accepts more than the acceptor can decide for a kept card. */
  enum Card {
    KEPT,
    ROUTED
  }

  private RequestRules() {}

  /** The type of a message, with a repeat counted as its original. */
  static int type(ReceivedMessage message) {
    return message.type() % 10 == 1 ? message.type() - 1 : message.type();
  }

  static boolean isReversal(ReceivedMessage message) {
    return type(message) == REVERSAL || type(message) == REVERSAL_ADVICE;
  }

  /** Removes copies of the card number from the elements that outlive the message. */
  static void hideCardNumber(ReceivedMessage message) {
    if (message.length(Elements.CARD_NUMBER) >= CARD_DIGITS_MIN) {
      TEXTS.forEach(message::hideCardNumberIn);
    }
  }

  /** The first element that is missing or malformed. */
  static OptionalInt fault(ReceivedMessage message, Card card) {
    List<Integer> mandatory = MANDATORY.get(type(message));
    if (mandatory == null) {
      return OptionalInt.of(Elements.TYPE);
    }
    if (message.fault().isPresent()) {
      return message.fault();
    }
    for (int element : mandatory) {
      if (message.has(element)
          ? !isValid(message, element, card)
          : !mayLack(message, element, card)) {
        return OptionalInt.of(element);
      }
    }
    if (refersByNetworkId(message) && networkId(message) == 0) {
      return OptionalInt.of(Elements.NETWORK_ID);
    }
    boolean hasRemainder = isReversal(message) && message.has(Elements.REPLACEMENT_AMOUNTS);
    return hasRemainder && message.number(Elements.REPLACEMENT_AMOUNTS, 0, AMOUNT_DIGITS) < 0
        ? OptionalInt.of(Elements.REPLACEMENT_AMOUNTS)
        : OptionalInt.empty();
  }

  private static boolean mayLack(ReceivedMessage message, int element, Card card) {
    return switch (element) {
      case Elements.EXPIRY ->
          !message.expiry().isEmpty()
              || (card == Card.ROUTED
                  && (message.length(Elements.TRACK_1) > 0 || type(message) == ADVICE));
      case Elements.AMOUNT -> card == Card.ROUTED && isEnquiry(message);
      case Elements.AUTHORISATION_CODE -> card == Card.ROUTED || isDeclineAdvice(message);
      default -> false;
    };
  }

  /** Element 32 without spaces around it; empty if it is absent or malformed. */
  static String acquirerDigits(ReceivedMessage message) {
    if (message.length(Elements.ACQUIRER) > ACQUIRER_DIGITS_MAX) {
      return "";
    }
    String text = message.text(Elements.ACQUIRER).strip();
    return message.isDigits(Elements.ACQUIRER) || text.matches("[0-9]+") ? text : "";
  }

  /** Whether it is an advice whose element 39 is neither absent, blank nor an approval. */
  static boolean isDeclineAdvice(ReceivedMessage message) {
    String code = message.text(Elements.RESPONSE_CODE);
    return type(message) == ADVICE && !code.isBlank() && !APPROVALS.contains(code);
  }

  /** Element 63; 0 unless it has the form of a network id. */
  static long networkId(ReceivedMessage message) {
    return message.length(Elements.NETWORK_ID) == NETWORK_ID_DIGITS
        ? Math.max(0, message.number(Elements.NETWORK_ID))
        : 0;
  }

  /** The original's STAN in element 90; empty if that is absent, malformed or 0. */
  static String originalStan(ReceivedMessage message) {
    return message.number(Elements.ORIGINAL, ORIGINAL_STAN_FROM, ORIGINAL_STAN_TO) > 0
        ? message.text(Elements.ORIGINAL).substring(ORIGINAL_STAN_FROM, ORIGINAL_STAN_TO)
        : "";
  }

  /** Whether it relies on element 63: an increment, or a reversal without the original's STAN. */
  static boolean refersByNetworkId(ReceivedMessage message) {
    if (message.length(Elements.NETWORK_ID) == 0) {
      return false;
    }
    return isReversal(message)
        ? message.number(Elements.ORIGINAL, ORIGINAL_STAN_FROM, ORIGINAL_STAN_TO) == 0
        : type(message) == AUTHORISATION
            && kind(message).filter(Kind::isDebit).isPresent()
            && !isEnquiry(message);
  }

  private static boolean isValid(ReceivedMessage message, int element, Card card) {
    int length = message.length(element);
    return switch (element) {
      case Elements.CARD_NUMBER ->
          message.isDigits(element) && length >= CARD_DIGITS_MIN && length <= CARD_DIGITS_MAX;
      case Elements.PROCESSING_CODE -> message.isDigits(element) && isKnownCode(message, card);
      case Elements.LOCAL_DATE -> localDate(message).isPresent();
      case Elements.ACQUIRER -> !acquirerDigits(message).isEmpty();
      case Elements.ORIGINAL -> message.number(element, 0, ORIGINAL_STAN_TO) >= 0;
      case Elements.MANAGEMENT_CODE ->
          List.of(Management.SIGN_ON, Management.SIGN_OFF, Management.ECHO)
              .contains((int) message.number(element));
      case Elements.RRN,
          Elements.AUTHORISATION_CODE,
          Elements.TERMINAL,
          Elements.MERCHANT,
          Elements.MERCHANT_NAME ->
          true;
      default -> message.isDigits(element);
    };
  }

  private static boolean isKnownCode(ReceivedMessage message, Card card) {
    // As a completion, an enquiry would lower its original to 0.
    return card == Card.ROUTED
        ? kind(message).isPresent() && !(type(message) == ADVICE && isEnquiry(message))
        : ProcessingCode.isBasic(message.text(Elements.PROCESSING_CODE));
  }

  private static boolean isEnquiry(ReceivedMessage message) {
    return ProcessingCode.ENQUIRY.includes(message.text(Elements.PROCESSING_CODE));
  }

  /** Element 4 in minor units; 0 for an enquiry. */
  static long amount(ReceivedMessage message) {
    return isEnquiry(message) ? 0 : message.number(Elements.AMOUNT);
  }

  static Optional<Kind> kind(ReceivedMessage message) {
    return ProcessingCode.of(message.text(Elements.PROCESSING_CODE)).map(ProcessingCode::kind);
  }

  static Optional<MonthDay> localDate(ReceivedMessage message) {
    int month = (int) message.number(Elements.LOCAL_DATE, 0, 2);
    int day = (int) message.number(Elements.LOCAL_DATE, 2, 4);
    return month >= 1 && month <= 12 && day >= 1 && day <= Month.of(month).maxLength()
        ? Optional.of(MonthDay.of(month, day))
        : Optional.empty();
  }
}

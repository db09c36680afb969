package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.iso8583.CopiedElements;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** An issuer's 0110. No record, so that its elements are never printed. */
final class IssuerAnswer {
  private static final Set<String> APPROVALS = Set.of("00", "08", "10", "11", "16", "87");
  private static final Set<String> OUTAGES = Set.of("91", "96");
  private static final Pattern RESPONSE_CODE = Pattern.compile("[0-9A-Z]{2}");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  /** No reason to decline: an approval only of a request for an amount of 0. */
  private static final String VERIFIED = "85";

  /** The card number, the expiry and the tracks. */
  private static final Set<Integer> CARD_DATA = Set.of(2, 14, 35, 36, 45);

  /** The recorded decision, and the elements by which the acquirer finds its request. */
  private static final Set<Integer> OF_SWITCH = Set.of(4, 7, 11, 32, 37, 39, 41);

  private final boolean isWellFormed;
  private final String response;
  private final String authorisationCode;
  private final OptionalLong amount;
  private final String currency;
  private final CopiedElements elements;

  IssuerAnswer(ReceivedMessage message) {
    response = message.text(Elements.RESPONSE_CODE);
    authorisationCode = message.text(Elements.AUTHORISATION_CODE).strip();
    amount =
        message.has(Elements.AMOUNT)
            ? OptionalLong.of(message.number(Elements.AMOUNT))
            : OptionalLong.empty();
    currency = message.text(Elements.CURRENCY);
    // In a malformed message, any element may have a part of another.
    elements =
        CopiedElements.of(
            message,
            element ->
                message.fault().isEmpty()
                    && Payload.travels(element)
                    && !CARD_DATA.contains(element)
                    && !OF_SWITCH.contains(element)
                    && element != message.dialect().stepElement());
    isWellFormed =
        message.fault().isEmpty()
            && isResponseCode(response)
            && authorisationCode.chars().noneMatch(Character::isISOControl);
  }

  static boolean isResponseCode(String text) {
    return RESPONSE_CODE.matcher(text).matches();
  }

  /** After any other answer the issuer may hold the amount. */
  boolean isDecline() {
    return isResponseCode(response) && !APPROVALS.contains(response);
  }

  private boolean declines(RoutedRequest request) {
    return isDecline() && !(response.equals(VERIFIED) && request.message().amount() == 0);
  }

  /** Those that the acquirer gets. */
  CopiedElements elements() {
    return elements;
  }

  /** What may be stored of element 44. */
  private String result() {
    String text =
        CardNumbers.maskAll(CONTROL.matcher(elements.text(Elements.RESPONSE_DATA)).replaceAll(" "));
    return text.substring(0, Math.min(text.length(), Change.Decided.RESULT_LENGTH_MAX));
  }

  private static boolean isEnquiry(RoutedMessage asked) {
    return ProcessingCode.ENQUIRY.includes(asked.pointOfSale().processingCode());
  }

  /** What it means for a request, of which a copy waits for it. */
  Change.Decided decision(RoutedRequest request, OptionalLong cashback, int copy) {
    if (declines(request)) {
      return Change.Decided.declined(request.step(), response).withResult(result());
    }
    if (failure(request, cashback).isPresent()) {
      return Change.Decided.failed(request.step(), Change.Outcome.INVALID);
    }
    long approved = isEnquiry(request.message()) ? 0 : amount.orElse(request.message().amount());
    return new Change.Decided(
        request.step(),
        Change.Outcome.APPROVED,
        response,
        authorisationCode,
        approved,
        copy,
        result());
  }

  /**
   * Empty for a valid approval and for an ordinary decline.
   *
   * @param cashback the part of the request's amount, if the request states it
   */
  Optional<IssuerFailure.Cause> failure(RoutedRequest request, OptionalLong cashback) {
    RoutedMessage asked = request.message();
    if (declines(request)) {
      return OUTAGES.contains(response)
          ? Optional.of(IssuerFailure.Cause.UNAVAILABLE)
          : Optional.empty();
    }
    if (!isWellFormed) {
      return Optional.of(IssuerFailure.Cause.MALFORMED_ANSWER);
    }
    if (isEnquiry(asked)) {
      return Optional.empty();
    }
    if (!currency.isEmpty() && !currency.equals(IssuerMessages.currency(asked))) {
      return Optional.of(IssuerFailure.Cause.OTHER_CURRENCY);
    }
    return hasValidAmount(asked, cashback)
        ? Optional.empty()
        : Optional.of(IssuerFailure.Cause.OTHER_AMOUNT);
  }

  private boolean hasValidAmount(RoutedMessage asked, OptionalLong cashback) {
    boolean isPartial = response.equals(ResponseCode.PARTIALLY_APPROVED.digits());
    long approved = amount.orElse(isPartial ? 0 : asked.amount());
    boolean isPart = approved > 0 && approved <= asked.amount();
    if (isPartial) {
      return isPart && asked.type() == MessageType.PARTIAL;
    }
    if (response.equals(CardResponse.PURCHASE_ONLY)
        && ProcessingCode.hasCashback(asked.pointOfSale().processingCode())) {
      return isPart && (cashback.isEmpty() || approved == asked.amount() - cashback.getAsLong());
    }
    return approved == asked.amount();
  }
}

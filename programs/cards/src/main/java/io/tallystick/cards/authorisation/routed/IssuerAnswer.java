package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** An issuer's 0110. No record, so that its chip data is never printed. */
final class IssuerAnswer {
  private static final Set<String> APPROVALS = Set.of("00", "08", "10", "11", "16", "87");
  private static final Set<String> OUTAGES = Set.of("91", "96");
  private static final Pattern RESPONSE_CODE = Pattern.compile("[0-9A-Z]{2}");

  private final boolean isWellFormed;
  private final String response;
  private final String authorisationCode;
  private final OptionalLong amount;
  private final String currency;
  private final String chipData;

  IssuerAnswer(ReceivedMessage message) {
    response = message.text(Elements.RESPONSE_CODE);
    authorisationCode = message.text(Elements.AUTHORISATION_CODE).strip();
    amount =
        message.has(Elements.AMOUNT)
            ? OptionalLong.of(message.number(Elements.AMOUNT))
            : OptionalLong.empty();
    currency = message.text(Elements.CURRENCY);
    chipData = message.text(Elements.CHIP_DATA);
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

  String chipData() {
    return chipData;
  }

  /** What it means for a request, of which a copy waits for it. */
  Change.Decided decision(RoutedRequest request, int copy) {
    if (isDecline()) {
      return Change.Decided.declined(request.step(), response);
    }
    if (failure(request.message()).isPresent()) {
      return Change.Decided.failed(request.step(), Change.Outcome.INVALID);
    }
    long approved = amount.orElse(request.message().amount());
    return new Change.Decided(
        request.step(), Change.Outcome.APPROVED, response, authorisationCode, approved, copy);
  }

  /** Empty for a valid approval and for an ordinary decline. */
  Optional<IssuerFailure.Cause> failure(RoutedMessage asked) {
    if (isDecline()) {
      return OUTAGES.contains(response)
          ? Optional.of(IssuerFailure.Cause.UNAVAILABLE)
          : Optional.empty();
    }
    if (!isWellFormed) {
      return Optional.of(IssuerFailure.Cause.MALFORMED_ANSWER);
    }
    if (!currency.isEmpty() && !currency.equals(IssuerMessages.currency(asked))) {
      return Optional.of(IssuerFailure.Cause.OTHER_CURRENCY);
    }
    boolean isPartial = response.equals(ResponseCode.PARTIALLY_APPROVED.digits());
    long approved = amount.orElse(isPartial ? 0 : asked.amount());
    boolean fits =
        isPartial
            ? asked.type() == MessageType.PARTIAL && approved > 0 && approved <= asked.amount()
            : approved == asked.amount();
    return fits ? Optional.empty() : Optional.of(IssuerFailure.Cause.OTHER_AMOUNT);
  }
}

package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import java.time.Instant;
import java.util.Currency;

/** Writes the messages that issuers get. */
final class IssuerMessages {
  static final int REQUEST = 100;
  static final int ADVICE = 120;
  static final int REVERSAL = 420;

  /** Reasons for a reversal, in element 39. */
  private static final String CANCELLED = "17";

  private static final String ANSWERED_TOO_LATE = "68";

  /** The rest of element 95: no settlement amount and no fees. */
  private static final String NO_OTHER_AMOUNTS = "0".repeat(12) + "C00000000C00000000";

  private IssuerMessages() {}

  static MessageDraft request(
      RoutedAuthorisation found, RoutedRequest request, Arrival arrival, boolean isRepeat) {
    MessageDraft draft = new MessageDraft(REQUEST + (isRepeat ? 1 : 0));
    arrival.payload().copyTo(draft);
    identify(draft, found.key(), request.stan(found.key()), request.message());
    String named = "";
    long quoted = arrival.request().original().networkId();
    if (request.isIncrement()) {
      RoutedMessage.Origin first = found.message().origin();
      draft.set(
          Elements.ORIGINAL,
          original(
              found.isAdvised(),
              found.first().stan(found.key()),
              first.transmitted(),
              first.bin()));
      named = step(0);
    } else if (quoted != 0) {
      named = step(0) + MessageDraft.digits(quoted, 15);
    }
    if (request.way().hasSteps()) {
      draft.setStep(step(request.step()) + named);
    }
    return draft;
  }

  private static String step(int number) {
    return MessageDraft.digits(number, Trace.STEP_DIGITS);
  }

  /** Every repeat has the same elements, whichever acceptor sends it. */
  static MessageDraft owed(OwedMessages.Owed due, byte[] cardNumber, boolean isRepeat) {
    MessageOwed owed = due.message();
    RoutedMessage message = owed.message();
    MessageDraft draft = new MessageDraft(type(owed) + (isRepeat ? 1 : 0));
    identify(draft, owed.key(), owed.stan(), message);
    describe(message, draft);
    setIfPresent(draft, Elements.AUTHORISATION_CODE, owed.authorisationCode());
    if (owed.original() != owed.step()) {
      boolean isOfAdvice = owed.isReversal() && message.type().isAdvice();
      draft.set(
          Elements.ORIGINAL,
          original(
              isOfAdvice, owed.originalStan(), owed.originalTransmitted(), message.origin().bin()));
    }
    if (owed.isReversal()) {
      draft.sentAt(Instant.ofEpochSecond(0, due.sinceNs()));
      draft.set(
          Elements.RESPONSE_CODE,
          owed.cause() == MessageOwed.Cause.ACQUIRER_REVERSAL ? CANCELLED : ANSWERED_TOO_LATE);
    } else {
      draft.set(Elements.TRANSMITTED, message.origin().transmitted());
      setIfPresent(draft, Elements.RESPONSE_CODE, message.response());
    }
    if (owed.hasSteps()) {
      draft.setStep(
          step(owed.step()) + (owed.original() == owed.step() ? "" : step(owed.original())));
      addDetails(owed.details(), draft);
    }
    if (owed.remains() > 0) {
      draft.set(
          Elements.REPLACEMENT_AMOUNTS, MessageDraft.digits(owed.remains(), 12) + NO_OTHER_AMOUNTS);
    }
    return draft.set(Elements.CARD_NUMBER, cardNumber);
  }

  static int type(MessageOwed owed) {
    return owed.isReversal() ? REVERSAL : ADVICE;
  }

  /** Element 49; empty for an advice in an unknown currency. */
  static String currency(RoutedMessage message) {
    return message.currency().isEmpty()
        ? ""
        : Currency.getInstance(message.currency()).getNumericCodeAsString();
  }

  private static void addDetails(Details details, MessageDraft draft) {
    setIfPresent(draft, Elements.RESPONSE_CODE, details.reason());
    setIfPresent(draft, Elements.ACQUIRER_COUNTRY, details.country());
    setIfPresent(draft, Elements.CARD_SEQUENCE, details.cardSequence());
    setIfPresent(draft, Elements.CONDITION_CODE, details.condition());
    setIfPresent(draft, Elements.FEE, details.fee());
  }

  private static void identify(
      MessageDraft draft, RouteKey key, String stan, RoutedMessage message) {
    draft
        .set(Elements.STAN, stan)
        .set(Elements.ACQUIRER, message.origin().bin())
        .set(Elements.RRN, message.origin().rrn())
        .set(Elements.NETWORK_ID, Long.toString(key.networkId()));
  }

  private static void describe(RoutedMessage message, MessageDraft draft) {
    RoutedMessage.PointOfSale at = message.pointOfSale();
    draft
        .set(Elements.PROCESSING_CODE, at.processingCode())
        .set(Elements.AMOUNT, message.amount())
        .set(Elements.LOCAL_TIME, at.localTime())
        .set(Elements.LOCAL_DATE, at.localDate())
        .set(Elements.MCC, at.mcc())
        .set(Elements.ENTRY_MODE, at.entryMode())
        .set(Elements.TERMINAL, at.terminal())
        .set(Elements.MERCHANT, at.merchant())
        .set(Elements.MERCHANT_NAME, at.name());
    setIfPresent(draft, Elements.CURRENCY, currency(message));
  }

  private static void setIfPresent(MessageDraft draft, int element, String text) {
    if (!text.isEmpty()) {
      draft.set(element, text);
    }
  }

  /** Element 90, without a forwarding institution. */
  private static String original(boolean isAdvice, String stan, String transmitted, String bin) {
    return MessageDraft.digits(isAdvice ? ADVICE : REQUEST, 4)
        + stan
        + transmitted
        + MessageDraft.digits(Long.parseLong(bin), 11)
        + "0".repeat(11);
  }
}

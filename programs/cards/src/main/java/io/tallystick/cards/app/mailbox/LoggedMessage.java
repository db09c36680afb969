package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.authorisation.routed.log.PeriodChange;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An acquirer's message in the authorisation log, for a kept or a routed card. Texts have no
 * padding.
 *
 * @param issuer empty if the card has none
 * @param kind as in the log
 * @param step empty for a kept card
 * @param requested minor units; for a reversal, what remains of its original
 * @param response empty for a reversal
 */
record LoggedMessage(
    MessageType type,
    String acquirer,
    String issuer,
    String token,
    long networkId,
    String step,
    String kind,
    long requested,
    String currency,
    String response,
    String authorisationCode,
    String stan,
    String rrn,
    String terminal,
    String merchant,
    String processingCode,
    Instant time) {
  /** Responses with which a reversal has changed nothing. */
  private static final Set<ResponseCode> REFUSALS =
      Set.of(ResponseCode.NO_ORIGINAL, ResponseCode.INVALID_AMOUNT, ResponseCode.ALREADY_ENDED);

  /**
   * The message in a kept card's transfer, if it has one.
   *
   * @param issuerOf by token, for a message that is not on its card's account
   */
  static Optional<LoggedMessage> ofKept(Settled row, UnaryOperator<String> issuerOf) {
    return MessageAnswered.read(row)
        .filter(event -> !event.type().isReversal() || !REFUSALS.contains(event.response()))
        .map(
            event ->
                new LoggedMessage(
                    event.type(),
                    event.acquirer(),
                    CardholderAccounts.isIssuer(row.movement().credit())
                        ? CardAccounts.of(row.movement()).issuer()
                        : issuerOf.apply(event.token()),
                    event.token(),
                    row.data().data64(),
                    "",
                    event.kind(),
                    event.amount(),
                    event.currency(),
                    response(row, event),
                    response(row, event).matches("00|10") ? event.authorisationCode() : "",
                    event.stan(),
                    event.rrn(),
                    event.terminal(),
                    event.merchantId(),
                    event.extras().map(MessageAnswered.Extras::processingCode).orElse(""),
                    row.time()));
  }

  private static String response(Settled row, MessageAnswered event) {
    if (event.type().isReversal()) {
      return "";
    }
    return event.type().isAdvice()
        ? ResponseCode.APPROVED.digits()
        : MessageRows.response(event, 0, row.movement().amount()).code().digits();
  }

  /** The messages of a routed authorisation that were decided in a period. */
  static List<LoggedMessage> ofRouted(PeriodChange change) {
    RoutedAuthorisation log = change.after();
    List<LoggedMessage> messages = new ArrayList<>();
    for (RoutedAuthorisation.Logged logged : log.steps()) {
      int step = logged.step().number();
      Optional<RoutedRequest> before = change.before().request(step);
      log.request(step)
          .filter(one -> one.decision().isPresent())
          .filter(one -> before.flatMap(RoutedRequest::decision).isEmpty())
          .ifPresent(one -> messages.add(ofRouted(log, logged, one, Optional.empty())));
      if (logged.step().change() instanceof Change.Reversed reversed
          && step >= change.before().nextStep()) {
        log.request(reversed.request())
            .ifPresent(one -> messages.add(ofRouted(log, logged, one, Optional.of(reversed))));
      }
    }
    return messages;
  }

  /** A request, or its reversal. */
  private static LoggedMessage ofRouted(
      RoutedAuthorisation log,
      RoutedAuthorisation.Logged logged,
      RoutedRequest request,
      Optional<Change.Reversed> reversal) {
    RoutedMessage message = request.message();
    return new LoggedMessage(
        reversal.isPresent() ? MessageType.REVERSAL : message.type(),
        log.key().acquirer(),
        log.issuer(),
        log.key().token(),
        log.key().networkId(),
        Integer.toString(logged.step().number()),
        kind(message),
        reversal.map(Change.Reversed::total).orElse(message.amount()),
        message.currency(),
        reversal.isPresent() ? "" : request.decision().orElseThrow().response(),
        reversal.isPresent() ? "" : request.authorisationCode(),
        reversal.map(Change.Reversed::stan).orElse(message.origin().stan()),
        message.origin().rrn().strip(),
        message.pointOfSale().terminal().strip(),
        message.pointOfSale().merchant().strip(),
        message.pointOfSale().processingCode(),
        Instant.ofEpochSecond(0, logged.timestampNs()));
  }

  static String kind(RoutedMessage message) {
    return ProcessingCode.ENQUIRY.includes(message.pointOfSale().processingCode())
        ? "enquiry"
        : WireNames.of(message.kind());
  }

  /** The value of the column {@code message}. */
  String name() {
    return switch (type) {
      case REQUEST, PARTIAL, CHECK -> "request";
      case REVERSAL, REVERSAL_ADVICE -> "reversal";
      case INCREMENT, ADVICE, DECLINE_ADVICE -> WireNames.of(type);
    };
  }
}

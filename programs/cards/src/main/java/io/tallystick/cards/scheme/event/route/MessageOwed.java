package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * The issuer is owed an advice or a reversal, until an {@link OwedEnded}. It has all of that
 * message except the card number.
 *
 * @param step the step that caused it
 * @param remains minor units that a reversal leaves
 * @param original the step whose message element 90 names; {@code step} itself for none
 * @param originalTransmitted element 7 of that message
 * @param message the advice, or the message that is reversed
 * @param forwardedStan the acquirer's element 11 of the original; empty if the issuer knows that by
 *     the switch's own
 */
public record MessageOwed(
    RouteKey key,
    int step,
    Cause cause,
    long remains,
    int original,
    String originalTransmitted,
    String authorisationCode,
    RoutedMessage message,
    String forwardedStan,
    Details details)
    implements Event {
  private static final String WORD = "owed";

  /** All but the first are causes of a reversal. */
  public enum Cause {
    ADVICE,
    ACQUIRER_REVERSAL,
    TIME_OUT,
    INVALID_APPROVAL,
    LATE_APPROVAL,
    WITHDRAWAL,
    OVER_LIMIT
  }

  public static Optional<MessageOwed> read(TransferRow row) {
    return Fields.read(
        row,
        WORD,
        in ->
            new MessageOwed(
                new RouteKey(in.text(), in.text(), row.data().data64()),
                in.count(),
                in.constant(Cause.class),
                in.amount(),
                in.count(),
                in.text(10),
                in.text(6),
                RoutedMessage.read(in),
                in.optionalText(6),
                Details.read(in)));
  }

  public Id id() {
    return key.owedId(step);
  }

  public String issuer() {
    return message.issuer();
  }

  public boolean isReversal() {
    return cause != Cause.ADVICE;
  }

  /** See {@link Way#hasSteps}. */
  public boolean hasSteps() {
    return !forwardedStan.isEmpty();
  }

  /** Its element 11. */
  public String stan() {
    return hasSteps() && !isReversal()
        ? message.origin().stan()
        : MessageDraft.digits(key.stan(step), 6);
  }

  /** Element 11 of its original, as the issuer got it. */
  public String originalStan() {
    return hasSteps() ? forwardedStan : MessageDraft.digits(key.stan(original), 6);
  }

  public Posting posting() {
    Id id = id();
    return RouteAccounts.mark(RouteAccounts.OWED, id, new UserData(id, key.networkId(), 0), this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(
        WORD,
        key.token(),
        key.acquirer(),
        step,
        cause,
        remains,
        original,
        originalTransmitted,
        authorisationCode,
        message.fields(),
        Fields.optional(forwardedStan),
        details.fields());
  }

  @Override
  public String text() {
    String what =
        switch (cause) {
          case ADVICE -> "the acquirer's advice";
          case ACQUIRER_REVERSAL -> "the acquirer's reversal";
          case TIME_OUT -> "a reversal after a time-out";
          case INVALID_APPROVAL -> "the reversal of an invalid approval";
          case LATE_APPROVAL -> "the reversal of a late approval";
          case OVER_LIMIT -> "the reversal of a request beyond its stop_at";
          case WITHDRAWAL -> "the reversal of an approval that the acquirer did not get";
        };
    return "%s is owed %s (%s)".formatted(issuer(), what, message.text());
  }
}

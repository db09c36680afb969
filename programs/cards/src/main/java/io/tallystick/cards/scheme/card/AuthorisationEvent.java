package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.HoldReleased;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.List;

/**
 * A step in the life of an authorisation, as commands and pages show it.
 *
 * @param name such as {@code increment} or {@code held}
 * @param amount minor units
 * @param currency empty if the message named an unknown one
 */
public record AuthorisationEvent(
    Settled transfer, String name, long amount, String currency, String detail) {

  /** A transfer's message or presentment, and what it moved. */
  public static List<AuthorisationEvent> of(Settled row) {
    List<AuthorisationEvent> events = new ArrayList<>();
    Movement moved = row.movement();
    MessageAnswered.read(row)
        .ifPresent(
            event ->
                events.add(
                    new AuthorisationEvent(
                        row,
                        WireNames.of(event.type()),
                        event.amount(),
                        event.currency(),
                        detail(row, event))));
    CopyRecorded.read(row)
        .ifPresent(
            event ->
                events.add(
                    new AuthorisationEvent(
                        row,
                        WireNames.of(event.step()),
                        event.released(),
                        moved.ledger(),
                        detail(event))));
    String name = movement(row);
    if (!name.isEmpty()) {
      // A void has a note only if an operator has requested it.
      String detail = HoldReleased.read(row).map(HoldReleased::note).orElse("");
      events.add(new AuthorisationEvent(row, name, moved.amount(), moved.ledger(), detail));
    }
    if (row.code() == Code.REPAYMENT) {
      RecordMatched.read(row)
          .ifPresent(
              event ->
                  events.add(
                      new AuthorisationEvent(
                          row,
                          "presentment",
                          event.amount(),
                          moved.ledger(),
                          WireNames.of(event.match()) + ", ARN " + event.arn())));
    }
    return events;
  }

  private static String detail(Settled row, MessageAnswered event) {
    CardResponse response =
        MessageRows.response(event, row.data().data64(), row.movement().amount());
    ResponseCode code = event.type().isAdvice() ? ResponseCode.APPROVED : response.code();
    return code.text()
        + (code == response.code() ? "" : " (" + response.code().text() + ')')
        + (", " + (event.type().isReversal() ? reversal(event) : event.kind()))
        + (", " + event.acquirer() + ", STAN " + event.stan() + ", RRN " + event.rrn())
        + (response.authorisationCode().isEmpty() ? "" : ", code " + response.authorisationCode());
  }

  private static String reversal(MessageAnswered event) {
    return event.response() == ResponseCode.INVALID_AMOUNT
        ? "nothing was released"
        : "the amount remains";
  }

  private static String detail(CopyRecorded event) {
    return switch (event.step()) {
      case REPEATED -> "another copy of a request";
      case LATE -> "a copy was not answered in time; the hold stays";
      case WITHDRAWN -> "no copy was answered in time";
    };
  }

  private static String movement(Settled row) {
    return switch (row.phase().type()) {
      case HOLD -> "held";
      case POST -> "posted";
      case VOID -> "released";
      case EXPIRY -> "expired";
      case SINGLE ->
          row.movement().amount() == 0 ? "" : row.code() == Code.CHARGE ? "charged" : "repaid";
    };
  }
}

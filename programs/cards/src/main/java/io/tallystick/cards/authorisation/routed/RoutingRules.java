package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.iso8583.CopiedElements;
import io.tallystick.iso8583.Elements;
import java.util.Optional;

/** What a message means for a routed authorisation as it was read. */
final class RoutingRules {
  /** For one request. An issuer that keeps approving it cannot make a log grow for ever. */
  private static final int LATE_APPROVALS_MAX = 32;

  private RoutingRules() {}

  /** Whether a request repeats the message that is stored under its key. */
  static boolean repeats(CardRequest request, RoutedMessage stored) {
    return !stored.type().isAdvice()
        && (request.type() == MessageType.INCREMENT) == (stored.type() == MessageType.INCREMENT)
        && request.amount() == stored.amount()
        && request.kind() == stored.kind()
        && request.currency().equals(stored.currency());
  }

  /** Why an increment is not forwarded; {@code APPROVED} if it may be. */
  static ResponseCode increment(CardRequest request, RoutedAuthorisation found) {
    if (!found.message().kind().isDebit() || found.message().type() == MessageType.CHECK) {
      return ResponseCode.NO_ORIGINAL;
    }
    if (!found.isOpen()) {
      return ResponseCode.ALREADY_ENDED;
    }
    if (!request.currency().equals(found.currency())) {
      return ResponseCode.OTHER_CURRENCY;
    }
    return request.amount() > 0 && found.authorised() + request.amount() <= Tcf.AMOUNT_MAX
        ? ResponseCode.APPROVED
        : ResponseCode.INVALID_AMOUNT;
  }

  /**
   * The response to a copy of a decided request. A copy that the ledger lists as approved gets the
   * approval even after its expiry: only then is it passed on or withdrawn.
   */
  static CardResponse response(RoutedAuthorisation found, RoutedRequest request, int copy) {
    Change.Decided decided = request.decision().orElseThrow();
    String digits = decided.response();
    CopiedElements result = CopiedElements.of(Elements.RESPONSE_DATA, decided.result());
    if (decided.outcome() != Change.Outcome.APPROVED) {
      return new CardResponse(
          ResponseCode.of(digits).orElse(ResponseCode.ISSUER_OVER_LIMIT),
          0,
          "",
          0,
          digits,
          result,
          true);
    }
    boolean isExpired = found.status() == RoutedAuthorisation.Status.EXPIRED;
    if (!stands(found, request) || (isExpired && !request.copies().lists(copy))) {
      return CardResponse.of(ResponseCode.ALREADY_ENDED);
    }
    return new CardResponse(
        ResponseCode.of(digits).orElse(ResponseCode.APPROVED),
        found.key().networkId(),
        decided.authorisationCode(),
        decided.amount(),
        digits,
        result,
        true);
  }

  /** In minor units. The presented part of a credit has been repaid, so the cardholder keeps it. */
  static long totalAfter(CardRequest reversal, RoutedAuthorisation found) {
    return Math.max(reversal.amount(), found.isReservedCredit() ? found.presented() : 0);
  }

  private static boolean stands(RoutedAuthorisation found, RoutedRequest request) {
    return request.isApproved()
        && !request.isReversed()
        && found.status() != RoutedAuthorisation.Status.REVERSED;
  }

  /** Whether a further approval of a decided request has to be reversed. */
  static boolean reversesLateApproval(RoutedAuthorisation found, RoutedRequest request) {
    // Of an increment that has ended only with its authorisation, a reversal would leave all.
    boolean hasEnded =
        request.isIncrement()
            ? !request.isApproved() || request.isReversed()
            : !stands(found, request);
    return hasEnded && request.lateApprovals() < LATE_APPROVALS_MAX;
  }

  /** The step by which a copy gives up its request. It also stops that copy's delayed chains. */
  static Optional<Change> withdrawal(RoutedAuthorisation found, RoutedRequest request, int copy) {
    if (request.decision().isEmpty()) {
      return Optional.of(Change.Decided.failed(request.step(), Change.Outcome.TIMED_OUT));
    }
    if (!found.isReversible()
        || request.isReversed()
        || !request.isApproved()
        || !request.copies().awaitsWithdrawalOf(copy)) {
      return Optional.empty();
    }
    // An acquirer that has continued an authorisation relies on it.
    boolean isContinued =
        found.requests().count() > 1
            || found.presented() > 0
            || found.changes(Change.Reversed.class).findAny().isPresent();
    boolean stays =
        request.copies().hasOtherThan(copy)
            || (request.isIncrement() ? request.remains() == 0 : isContinued);
    return Optional.of(
        new Change.Copied(
            request.step(), stays ? CopyRecorded.Step.LATE : CopyRecorded.Step.WITHDRAWN, copy));
  }

  /** Whether a withdrawal states a total that lacks an increment which the issuer may approve. */
  static boolean wouldUndoUndecided(RoutedAuthorisation found, Change withdrawal) {
    return withdrawal instanceof Change.Copied copied
        && copied.step() == CopyRecorded.Step.WITHDRAWN
        && found.hasStatedTotal()
        && found.undecided().isPresent();
  }

  /** A 0420 may follow its 0400 with another STAN, and must not undo an increment between them. */
  static boolean isRepeatedReversal(
      CardRequest reversal, RoutedAuthorisation found, RoutedRequest original) {
    return original.isReversed()
        || found
            .changes(Change.Reversed.class)
            .filter(
                earlier ->
                    earlier.request() == original.step()
                        && earlier.total() == totalAfter(reversal, found))
            .anyMatch(
                earlier ->
                    reversal.type().isAdvice() || earlier.stan().equals(reversal.key().stan()));
  }

  /** Without element 95, a reversal has to state the requested, approved or total amount. */
  static boolean isUnambiguous(
      CardRequest reversal, RoutedAuthorisation found, RoutedRequest named) {
    if (!reversal.currency().equals(found.currency())) {
      return false;
    }
    long stated = reversal.original().amount().orElse(named.message().amount());
    // The acquirer may not have counted a partial reversal. A lower, earlier total is ambiguous.
    boolean isTotal =
        stated == found.authorised() - found.presented()
            || (stated >= found.authorised() && found.hadTotal(stated));
    if (isTotal || stated == named.message().amount()) {
      return true;
    }
    return named.isIncrement()
        ? named.remains() == 0 || stated == named.remains()
        : stated == found.message().amount()
            || stated == found.first().decision().orElseThrow().amount();
  }
}

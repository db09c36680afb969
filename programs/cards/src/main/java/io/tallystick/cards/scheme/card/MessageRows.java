package io.tallystick.cards.scheme.card;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The chain of each message. One of its rows takes the message's id, so a repeat changes nothing.
 * Not thread-safe.
 */
public final class MessageRows {
  /** Results of a post or void whose hold is no longer as it was read. */
  private static final Set<TransferResult> OVERTAKEN =
      Set.of(
          TransferResult.PENDING_TRANSFER_NOT_FOUND,
          TransferResult.PENDING_TRANSFER_NOT_PENDING,
          TransferResult.PENDING_TRANSFER_HAS_DIFFERENT_DEBIT_ACCOUNT_ID,
          TransferResult.PENDING_TRANSFER_HAS_DIFFERENT_CREDIT_ACCOUNT_ID,
          TransferResult.PENDING_TRANSFER_HAS_DIFFERENT_LEDGER,
          TransferResult.PENDING_TRANSFER_HAS_DIFFERENT_CODE,
          TransferResult.PENDING_TRANSFER_HAS_DIFFERENT_AMOUNT,
          TransferResult.PENDING_TRANSFER_ALREADY_POSTED,
          TransferResult.PENDING_TRANSFER_ALREADY_VOIDED,
          TransferResult.PENDING_TRANSFER_EXPIRED);

  private final Ids ids = new Ids();

  /**
   * A chain, and the response if it settles.
   *
   * @param id the id that the message takes
   * @param event is stored under that id
   * @param heldChange minor units by which the card's holds rise; for a balancing hold, at most
   */
  public record Plan(
      Id id, long networkId, MessageAnswered event, List<Posting> rows, long heldChange) {
    /** Not for a partial approval, whose amount only the ledger knows. */
    public CardResponse response() {
      return MessageRows.response(event, networkId, 0);
    }
  }

  /** Whether the hold that a row ends had ended before. */
  public static boolean isOvertaken(RowResult row) {
    return row.isAnyOf(OVERTAKEN);
  }

  public Id id(MessageKey key) {
    return key.id(ids);
  }

  /** The id of an advice whose key's id a request has taken. */
  public Id besideRequest(Id request) {
    return part(request, "advice");
  }

  /**
   * The first hold of an authorisation. It is the last row.
   *
   * @param row the id of the request's key, or {@link #besideRequest}
   */
  public Plan hold(CardRequest request, Id row, CardAccounts accounts, HoldTerms terms) {
    Id id = id(request.key());
    long networkId = MessageKey.networkId(id);
    MessageAnswered event =
        request.answered(ResponseCode.APPROVED, code(request, id)).holding(terms.tolerancePpm());
    Posting hold =
        accounts
            .hold(row, request.amount(), terms.seconds())
            .with(new UserData(id, networkId, request.copy()))
            .with(event.note());
    List<Posting> rows =
        List.of(
            accounts.repayment(part(row, "repay")),
            request.type() == MessageType.REQUEST ? hold : hold.upToAvailable());
    return new Plan(row, networkId, event, Ops.chain(rows), request.amount());
  }

  private static String code(CardRequest request, Id id) {
    return request.authorisationCode().isBlank()
        ? MessageKey.authorisationCode(id)
        : request.authorisationCode();
  }

  /** Takes the id of a request that holds nothing. It stays out of the card's history. */
  public Plan withoutHold(CardRequest request, ResponseCode response) {
    Id id = id(request.key());
    boolean isIncrement = request.type() == MessageType.INCREMENT;
    long networkId = isIncrement ? request.original().networkId() : MessageKey.networkId(id);
    return mark(id, networkId, request.answered(response, code(request, id)));
  }

  /** Takes the id of a reversal's original, which has not arrived. */
  public Plan withoutOriginal(CardRequest reversal, Id original) {
    return mark(
        original, MessageKey.networkId(original), reversal.answered(ResponseCode.NO_ORIGINAL, ""));
  }

  /** Takes the id of an advice that leaves its authorisation as it is. */
  public Plan withoutChange(CardRequest advice, Authorisation found) {
    MessageAnswered event = advice.answered(ResponseCode.APPROVED, code(advice, found.id()));
    return mark(id(advice.key()), found.networkId(), event);
  }

  /**
   * Adds the id of a completion to the rows that it has booked under the key of its request.
   *
   * @param inPlace the plan of {@link CardRequest#asOriginal}
   */
  public Plan beforeRequest(CardRequest completion, Plan inPlace) {
    Id id = id(completion.key());
    MessageAnswered event =
        completion.answered(ResponseCode.APPROVED, inPlace.event().authorisationCode());
    List<Posting> rows = new ArrayList<>(inPlace.rows());
    Movement last = rows.get(rows.size() - 1).movement();
    rows.add(
        message(
            id,
            inPlace.networkId(),
            event,
            new Movement(last.debit(), last.credit(), 0, last.ledger())));
    return new Plan(id, inPlace.networkId(), event, Ops.chain(rows), inPlace.heldChange());
  }

  /** Records a reversal whose amount is not that of its original. It blocks no later one. */
  public Plan refusedReversal(CardRequest reversal, Authorisation found, Id original) {
    long stated = reversal.original().amount().orElse(reversal.amount());
    return mark(
        part(original, "refused/" + stated + '/' + reversal.key().stan()),
        found.networkId(),
        reversal.answered(ResponseCode.INVALID_AMOUNT, ""));
  }

  private static Plan mark(Id id, long networkId, MessageAnswered event) {
    return new Plan(
        id, networkId, event, List.of(message(id, networkId, event, Accounts.none())), 0);
  }

  private static Posting message(Id id, long networkId, MessageAnswered event, Movement none) {
    return Posting.of(id, Code.MESSAGE, none)
        .with(new UserData(id, networkId, 0))
        .with(event.note());
  }

  /** Replaces the open hold by a higher one. That is the last row; without funds the old stays. */
  public Plan increment(CardRequest request, Authorisation open, long nowNs) {
    Id id = id(request.key());
    MessageAnswered event =
        request
            .answered(ResponseCode.APPROVED, open.request().authorisationCode())
            .changing(request.amount(), "");
    List<Posting> rows =
        List.of(
            message(id, open.networkId(), event, open.accounts().debit(0))
                .with(new UserData(id, open.networkId(), request.copy())),
            repayment(id, open),
            release(id, open),
            renewal(id, open, open.held() + request.amount(), nowNs));
    return new Plan(id, open.networkId(), event, Ops.chain(rows), request.amount());
  }

  /** Replaces the open hold by one of the advice's amount, or of what is available. */
  public Plan completion(CardRequest advice, Id id, Authorisation open, long nowNs) {
    MessageAnswered event =
        advice
            .answered(ResponseCode.APPROVED, code(advice, open.id()))
            .changing(advice.amount() - open.authorised(), "");
    List<Posting> rows = new ArrayList<>(List.of(release(id, open)));
    if (advice.amount() > 0) {
      rows.add(renewal(id, open, advice.amount(), nowNs).upToAvailable());
    }
    // A debt comes before a higher hold, but cannot take what was on hold and stays there.
    rows.add(advice.amount() > open.held() ? 0 : rows.size(), repayment(id, open));
    rows.add(0, message(id, open.networkId(), event, open.accounts().debit(0)));
    return new Plan(id, open.networkId(), event, Ops.chain(rows), advice.amount() - open.held());
  }

  /**
   * Lowers or ends a hold.
   *
   * @param original the id of the authorisation's request, increment or completion
   */
  public Plan reversal(CardRequest request, Authorisation found, Id original, long nowNs) {
    Optional<Long> increment = found.increment(original);
    long total = request.amount();
    boolean isWhole = increment.isEmpty() && total == 0;
    // An increment between two partial reversals can make the same amount a new one.
    String own = increment.isPresent() || isWhole ? "" : "/" + request.key().stan();
    Id id = part(original, "reverse/" + total + own);
    boolean isWithdrawn = found.approval(found.id()).orElseThrow().isWithdrawn();
    ResponseCode response =
        found.isOpen() || found.isDeclined() || isWithdrawn
            ? ResponseCode.APPROVED
            : ResponseCode.ALREADY_ENDED;
    // Element 95 is a total, so it includes what was presented. That part cannot be released.
    long unpresented = Math.max(0, total - found.presented());
    long surplus =
        increment
            .map(before -> before - total)
            .orElse(found.authorised() - found.presented() - unpresented);
    // A 0420 may follow its 0400 with another STAN, and must not undo an increment between them.
    boolean isFollowUp =
        request.type().isAdvice() && increment.isEmpty() && !isWhole && found.wasLoweredTo(total);
    long removed = found.isOpen() && !isFollowUp ? Math.max(0, surplus) : 0;
    long held =
        increment.isPresent() || isFollowUp
            ? Math.max(0, found.held() - removed)
            : Math.min(found.held(), unpresented);
    MessageAnswered event =
        request
            .answered(response, "")
            .changing(-removed, increment.isPresent() ? KeyedIds.hex(original) : "");
    List<Posting> rows = new ArrayList<>();
    rows.add(message(id, found.networkId(), event, found.accounts().debit(0)));
    if (found.isOpen() && (isWhole || removed > 0 || held < found.held())) {
      rows.add(release(id, found));
      if (!isWhole && (held > 0 || removed < found.authorised() - found.presented())) {
        rows.add(renewal(id, found, held, nowNs));
      }
      // Last, so that a debt cannot take what must stay on hold.
      rows.add(repayment(id, found));
    }
    return new Plan(id, found.networkId(), event, Ops.chain(rows), held - found.held());
  }

  /** Voids a partial approval that found nothing to hold. */
  public Posting releaseEmpty(Id id, CardAccounts accounts, PublicId hold) {
    return Posting.of(part(id, "void"), Code.HOLD, accounts.debit(0))
        .with(Phase.voiding(hold))
        .with(new UserData(id, MessageKey.networkId(id), 0));
  }

  Posting repayment(Id id, Authorisation found) {
    return found.accounts().repayment(part(id, "repay"));
  }

  Posting release(Id id, Authorisation open) {
    return Posting.of(part(id, "void"), Code.HOLD, open.hold().movement())
        .with(Phase.voiding(open.hold().id()))
        .with(new UserData(id, open.networkId(), 0));
  }

  Posting renewal(Id id, Authorisation open, long amount, long nowNs) {
    return open.accounts()
        .hold(part(id, "hold"), amount, open.secondsLeft(nowNs))
        .with(new UserData(id, open.networkId(), AcquirerTag.of(open.request().acquirer())));
  }

  Id part(Id message, String name) {
    return MessageKey.part(message, name, ids);
  }

  /**
   * The response that a stored message has had.
   *
   * @param held minor units of the transfer that took its id
   */
  public static CardResponse response(MessageAnswered event, long networkId, long held) {
    ResponseCode code = event.response();
    if (event.type() == MessageType.PARTIAL && code.isApproval() && held < event.amount()) {
      code = held == 0 ? ResponseCode.INSUFFICIENT_FUNDS : ResponseCode.PARTIALLY_APPROVED;
    }
    return code.isApproval()
        ? new CardResponse(code, networkId, event.authorisationCode(), held)
        : CardResponse.of(code);
  }

  /**
   * The response to a request whose id is taken.
   *
   * @param found the authorisation that the stored transfer began or raised
   */
  public static CardResponse repeated(
      CardRequest request, Settled stored, Optional<Authorisation> found) {
    MessageAnswered event = MessageAnswered.read(stored).orElseThrow();
    if (event.type().isReversal()) {
      return CardResponse.of(ResponseCode.ALREADY_ENDED);
    }
    if (!request.repeats(event)) {
      return CardResponse.of(ResponseCode.DUPLICATE_KEY);
    }
    CardResponse before = response(event, stored.data().data64(), stored.movement().amount());
    boolean hasEnded =
        found
            .filter(
                one ->
                    one.status() == Authorisation.Status.REVERSED
                        || one.status() == Authorisation.Status.EXPIRED
                        // An advice has taken over the key of a request that holds nothing.
                        || (one.id().equals(stored.data().data128())
                            && one.request().type() != event.type())
                        || one.increment(stored.data().data128()).equals(Optional.of(0L)))
            .isPresent();
    return hasEnded && before.code().isApproval()
        ? CardResponse.of(ResponseCode.ALREADY_ENDED)
        : before;
  }

  /** An advice is acknowledged whatever it has changed, unless its outcome is unknown. */
  public CardResponse acknowledged(CardRequest advice, CardResponse outcome) {
    if (outcome.code() == ResponseCode.APPROVED) {
      return outcome;
    }
    return advice.type().isReversal()
        ? CardResponse.of(ResponseCode.APPROVED)
        : new CardResponse(
            ResponseCode.APPROVED,
            MessageKey.networkId(id(advice.key())),
            advice.authorisationCode(),
            0);
  }

  /** The failure of a message whose chain was refused for a reason that no rule covers. */
  public static TallystickException unexpected(RowResult refusal) {
    if (refusal.is(TransferResult.TOO_MANY_PENDING)) {
      return TallystickException.of(
          ErrorKind.UNAVAILABLE,
          refusal.result(),
          "the ledger takes no further hold: see tallystick.ledger.pendings-max");
    }
    return ProgramError.TRANSFER_REFUSED.error(
        "the ledger refused a transfer: " + refusal.result());
  }
}

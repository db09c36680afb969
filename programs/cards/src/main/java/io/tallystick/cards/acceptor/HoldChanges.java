package io.tallystick.cards.acceptor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.card.Authorisation;
import io.tallystick.cards.card.CardHistory;
import io.tallystick.cards.card.CardRequest;
import io.tallystick.cards.card.CardResponse;
import io.tallystick.cards.card.MessageNote;
import io.tallystick.cards.card.MessageRows;
import io.tallystick.cards.card.ResponseCode;
import io.tallystick.cards.file.Tcf;
import io.tallystick.cards.flow.CardHistories;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.Treasury;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Increments and reversals. Each reads its authorisation, and submits a chain that ends the hold it
 * has read. If another change was faster, the chain fails and the message is judged again. The
 * methods block.
 */
final class HoldChanges {
  /** Each further attempt means that another change of the same hold has settled. */
  private static final int ATTEMPTS_MAX = 1_000;

  private final Ledger ledger;
  private final MessageSender sender;
  private final CardHistories histories;
  private final IssuerLimits limits;
  private final InstantSource clock;

  HoldChanges(Ledger ledger, MessageSender sender, IssuerLimits limits, InstantSource clock) {
    this.ledger = ledger;
    this.sender = sender;
    this.histories = new CardHistories(ledger);
    this.limits = limits;
    this.clock = clock;
  }

  CardResponse increment(CardRequest request) {
    Set<PublicId> expired = new HashSet<>();
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<Authorisation> found = byNetworkId(request, expired);
      ResponseCode code = found.map(one -> judge(request, one)).orElse(ResponseCode.NO_ORIGINAL);
      if (code != ResponseCode.APPROVED) {
        return sender.decline(request, code);
      }
      MessageRows.Plan plan = new MessageRows().increment(request, found.get(), nowNs());
      RowResult result = submit(plan, found.get(), expired);
      if (result.isCreated()) {
        return MessageRows.response(plan.note(), plan.networkId(), 0);
      }
      // Also if the refusal of an interrupted attempt has used up the new hold's id.
      if (result.result().equals(Treasury.EXCEEDS_CREDITS)
          || result.result().equals(RowResult.ID_ALREADY_FAILED)) {
        return sender.decline(request, ResponseCode.INSUFFICIENT_FUNDS);
      }
      if (result.result().equals(MessageSender.TOO_MANY_HOLDS)) {
        return sender.decline(request, ResponseCode.LEDGER_UNAVAILABLE);
      }
      if (!isOvertaken(result)) {
        return sender.repeated(request, result);
      }
    }
    throw overtakenTooOften();
  }

  private static ResponseCode judge(CardRequest increment, Authorisation found) {
    if (!found.isOpen() || found.isDeclined()) {
      return ResponseCode.ALREADY_ENDED;
    }
    return increment.amount() == 0 || found.authorised() + increment.amount() > Tcf.AMOUNT_MAX
        ? ResponseCode.INVALID_AMOUNT
        : ResponseCode.APPROVED;
  }

  private Optional<Authorisation> byNetworkId(CardRequest request, Set<PublicId> expired) {
    CardHistory history =
        histories.backTo(
            request.key().token(), CardHistories.reachNs(clock.instant()), request.networkId());
    expired.forEach(history::expire);
    return history.find(request.acquirer(), request.networkId());
  }

  CardResponse reverse(CardRequest request) {
    Set<PublicId> expired = new HashSet<>();
    Id original = new MessageRows().id(request.key().withStan(request.originalStan()));
    long fromNs = CardHistories.reachNs(clock.instant());
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<ResponseCode> code;
      if (request.reversesByNetworkId()) {
        Optional<Authorisation> found = byNetworkId(request, expired);
        code =
            found.isEmpty()
                ? Optional.of(ResponseCode.NO_ORIGINAL)
                : lower(request, found.get(), found.get().id(), expired);
      } else {
        CardHistory history = histories.backTo(request.key().token(), fromNs, original);
        expired.forEach(history::expire);
        Optional<Authorisation> found = history.find(request.acquirer(), original);
        code =
            found.isEmpty()
                ? withoutHold(request, original)
                : lower(request, found.get(), original, expired);
        // The original has either just arrived, or is older than any open hold.
        fromNs = 0;
      }
      if (code.isPresent()) {
        return CardResponse.of(code.get());
      }
    }
    throw overtakenTooOften();
  }

  /** Empty if the reversal has to be judged again. */
  private Optional<ResponseCode> lower(
      CardRequest request, Authorisation found, Id original, Set<PublicId> expired) {
    MessageRows.Plan plan = new MessageRows().reversal(request, found, original, nowNs());
    RowResult result = submit(plan, found, expired);
    if (result.isCreated()) {
      return Optional.of(plan.note().response());
    }
    if (isOvertaken(result)) {
      return Optional.empty();
    }
    if (result.result().equals(MessageSender.TOO_MANY_HOLDS)) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE,
          result.result(),
          "the ledger takes no further hold: see ledger.pendings-max");
    }
    return Optional.of(
        ledger
            .find(plan.id())
            .flatMap(MessageNote::of)
            .orElseThrow(() -> MessageSender.unexpected(result))
            .response());
  }

  /** Takes the original's id, so that it cannot arrive later. Empty if it has a hold after all. */
  private Optional<ResponseCode> withoutHold(CardRequest request, Id original) {
    RowResult result =
        sender.submit(new MessageRows().withoutOriginal(request, original).rows()).join();
    if (result.isCreated()) {
      return Optional.of(ResponseCode.NO_ORIGINAL);
    }
    if (!MessageSender.isTaken(result)) {
      throw MessageSender.unexpected(result);
    }
    Optional<Settled> stored = ledger.find(original);
    if (stored.isEmpty()) {
      // The ledger declined it.
      return Optional.of(ResponseCode.APPROVED);
    }
    MessageNote note = MessageNote.of(stored.get()).orElseThrow();
    if (note.type().isReversal() || !note.acquirer().equals(request.acquirer())) {
      return Optional.of(ResponseCode.NO_ORIGINAL);
    }
    return CardholderAccounts.includes(stored.get().movement().debit())
        ? Optional.empty()
        : Optional.of(ResponseCode.APPROVED);
  }

  private RowResult submit(MessageRows.Plan plan, Authorisation found, Set<PublicId> expired) {
    RowResult result = sender.submit(plan.rows()).join();
    if (result.isCreated()) {
      limits.held(found.accounts(), plan.heldChange());
    } else if (result.result().equals(MessageRows.HOLD_EXPIRED)) {
      expired.add(found.hold().id());
    }
    return result;
  }

  private static boolean isOvertaken(RowResult result) {
    return result.result().startsWith("pending_transfer_");
  }

  private long nowNs() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  private static TallystickException overtakenTooOften() {
    return TallystickException.of(
        ErrorKind.UNAVAILABLE,
        "hold_busy",
        "a hold changed " + ATTEMPTS_MAX + " times during one message");
  }
}

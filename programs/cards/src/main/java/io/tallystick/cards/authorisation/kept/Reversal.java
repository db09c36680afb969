package io.tallystick.cards.authorisation.kept;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.Alarms;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Decides a message that lowers or ends a hold. */
final class Reversal {
  private static final String NO_STAN = "000000";

  private final MessageSender sender;
  private final CardRequest request;
  private final Alarms alarms;
  private final long networkId;
  private final String stan;

  /** The id of the original, if the reversal repeats its key. */
  private final Id byKey;

  /** The use of {@link #byKey} when no hold has that id. */
  private enum KeyUse {
    NONE,
    /** The reversal means that request, which holds nothing. */
    DECLINED_REQUEST,
    /**
     * This reversal, in a release that ignored the time in element 90. A repeat changes nothing.
     */
    ANSWERED_WITHOUT_TIME
  }

  Reversal(MessageSender sender, CardRequest request, Alarms alarms) {
    this.sender = sender;
    this.request = request;
    this.alarms = alarms;
    this.networkId = request.original().networkId();
    this.stan = request.original().stan();
    this.byKey = new MessageRows().id(request.key().withStan(stan.isEmpty() ? NO_STAN : stan));
  }

  CompletableFuture<ResponseCode> decide() {
    boolean isByKey = !stan.isEmpty() || networkId == 0;
    return sender
        .recent(request, isByKey ? MessageKey.networkId(byKey) : networkId)
        .thenCompose(
            recent ->
                recent
                    .filter(
                        found ->
                            !isByKey
                                || (found.id().equals(byKey)
                                    && request.original().mayBe(found.request())))
                    .filter(this::voids)
                    .map(found -> lower(found, found.id()))
                    .orElseGet(() -> isByKey ? byKey(sender.reachNs()) : byNetworkId()));
  }

  /** Whether it reverses all of an authorisation that has had no change. */
  private boolean voids(Authorisation found) {
    return request.amount() == 0
        && request.original().amount().orElse(found.authorised()) == found.authorised()
        && request.currency().equals(found.accounts().currency());
  }

  private CompletableFuture<ResponseCode> byNetworkId() {
    return sender
        .history(histories -> histories.backTo(request.key().token(), sender.reachNs(), networkId))
        .thenCompose(
            history ->
                history
                    .find(request.acquirer(), networkId)
                    .map(found -> lower(found, found.id()))
                    .orElse(completedFuture(ResponseCode.NO_ORIGINAL)));
  }

  private CompletableFuture<ResponseCode> byKey(long fromNs) {
    Predicate<Settled> isOriginal =
        row ->
            row.data().data128().equals(byKey)
                && MessageAnswered.read(row).filter(request.original()::mayBe).isPresent();
    return sender
        .history(histories -> histories.backTo(request.key().token(), fromNs, isOriginal))
        .thenCompose(
            history ->
                history.find(request.acquirer(), byKey).isPresent()
                    ? lower(history.original(request, byKey).orElseThrow())
                    : withOtherKey(history));
  }

  /** For a reversal with its own date, RRN or BIN. The history has all that is within reach. */
  private CompletableFuture<ResponseCode> withOtherKey(CardHistory history) {
    Optional<CardHistory.Named> byStan =
        history
            .find(request.acquirer(), networkId)
            .flatMap(
                one -> one.messageWith(stan).map(message -> new CardHistory.Named(one, message)));
    Optional<CardHistory.Named> byTime = history.original(request, byKey);
    Optional<Id> otherKey =
        request.original().key().map(new MessageRows()::id).filter(id -> !id.equals(byKey));
    if (byStan.isEmpty() && byTime.isEmpty() && otherKey.isEmpty()) {
      return withoutHold(byKey);
    }
    return sender
        .read(this::useOfKey)
        .thenCompose(
            use ->
                switch (use) {
                  case DECLINED_REQUEST -> withoutHold(byKey);
                  case ANSWERED_WITHOUT_TIME ->
                      byStan.map(this::lower).orElseGet(() -> withoutHold(byKey));
                  case NONE ->
                      byStan
                          .or(() -> byTime)
                          .map(this::lower)
                          .orElseGet(() -> withoutHolds(otherKey.orElseThrow()));
                });
  }

  private KeyUse useOfKey(Ledger ledger) {
    Optional<MessageAnswered> stored = ledger.findAnyCode(byKey).flatMap(MessageAnswered::read);
    if (stored.isEmpty()) {
      return ledger.isRefused(byKey) ? KeyUse.DECLINED_REQUEST : KeyUse.NONE;
    }
    if (!stored.get().type().isReversal()) {
      return KeyUse.DECLINED_REQUEST;
    }
    return stored.get().reference().isEmpty() && stored.get().stan().equals(request.key().stan())
        ? KeyUse.ANSWERED_WITHOUT_TIME
        : KeyUse.NONE;
  }

  private CompletableFuture<ResponseCode> lower(CardHistory.Named named) {
    return lower(named.authorisation(), named.message());
  }

  private CompletableFuture<ResponseCode> lower(Authorisation found, Id original) {
    OptionalLong stated = request.original().amount();
    if (stated.isPresent() && !found.isReversedInFullBy(original, stated.getAsLong())) {
      return refuse(found, original, stated.getAsLong());
    }
    if (!request.currency().equals(found.accounts().currency())) {
      alarms.alarm(
          CardError.REVERSAL_AMOUNT_DIFFERS.code(),
          "a reversal from %s (STAN %s) is not in %s, the currency of authorisation %d. Nothing was released"
              .formatted(
                  request.acquirer(),
                  request.key().stan(),
                  found.accounts().currency(),
                  found.networkId()));
      return recordRefusal(found, original);
    }
    MessageRows.Plan plan = new MessageRows().reversal(request, found, original, sender.nowNs());
    return sender
        .change(found, plan.rows(), plan.heldChange())
        .thenCompose(
            result -> {
              if (result.isCreated()) {
                return completedFuture(plan.event().response());
              }
              if (MessageRows.isOvertaken(result)) {
                return decide();
              }
              return sender
                  .read(ledger -> ledger.findAnyCode(plan.id()).flatMap(MessageAnswered::read))
                  .thenApply(
                      event -> event.orElseThrow(() -> MessageRows.unexpected(result)).response());
            });
  }

  /** The amount could be what remains or what is reversed, so it releases nothing. */
  private CompletableFuture<ResponseCode> refuse(Authorisation found, Id original, long stated) {
    String currency = found.accounts().currency();
    alarms.alarm(
        CardError.REVERSAL_AMOUNT_DIFFERS.code(),
        ("a reversal from %s (STAN %s) has DE4 %s %s and no DE95, but authorisation %d is for %s."
                + " Nothing was released: the acquirer must send the full amount, or the new total"
                + " in DE95. To free the hold, run cards authorisation release")
            .formatted(
                request.acquirer(),
                request.key().stan(),
                Money.format(stated, currency),
                currency,
                found.networkId(),
                Money.format(found.authorised(), currency)));
    return recordRefusal(found, original);
  }

  private CompletableFuture<ResponseCode> recordRefusal(Authorisation found, Id original) {
    return sender
        .submit(new MessageRows().refusedReversal(request, found, original).rows())
        .thenApply(any -> ResponseCode.INVALID_AMOUNT);
  }

  /** Takes both ids that the original may have: element 13 may be its date, or the reversal's. */
  private CompletableFuture<ResponseCode> withoutHolds(Id otherKey) {
    return withoutHold(otherKey)
        .thenCompose(
            code -> code == ResponseCode.NO_ORIGINAL ? withoutHold(byKey) : completedFuture(code));
  }

  /** Takes the original's id, so that it cannot arrive later. */
  private CompletableFuture<ResponseCode> withoutHold(Id original) {
    return sender
        .submit(new MessageRows().withoutOriginal(request, original).rows())
        .thenCompose(
            result -> {
              if (result.isCreated()) {
                return completedFuture(ResponseCode.NO_ORIGINAL);
              }
              MessageSender.requireTaken(result);
              return sender.read(ledger -> ledger.findAnyCode(original)).thenCompose(this::arrived);
            });
  }

  private CompletableFuture<ResponseCode> arrived(Optional<Settled> original) {
    if (original.isEmpty()) {
      // The ledger declined it.
      return completedFuture(ResponseCode.APPROVED);
    }
    MessageAnswered event = MessageAnswered.read(original.get()).orElseThrow();
    if (event.type().isReversal() || !event.acquirer().equals(request.acquirer())) {
      return completedFuture(ResponseCode.NO_ORIGINAL);
    }
    // A hold has either just arrived, or is older than any open one.
    return Copies.isOnCard(original.get()) ? byKey(0) : completedFuture(ResponseCode.APPROVED);
  }
}

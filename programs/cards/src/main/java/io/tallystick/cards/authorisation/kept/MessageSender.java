package io.tallystick.cards.authorisation.kept;

import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.LedgerCalls;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The ledger calls of one message, one after another. A change of a hold reads its authorisation,
 * and submits a chain that ends the hold it has read. If another change was faster, the chain fails
 * and the message is judged again.
 */
final class MessageSender {

  /** Each further read means that another change of the same hold has settled. */
  private static final int READS_MAX = 1_000;

  private final LedgerCalls calls;
  private final CardDirectory directory;
  private final RecentHolds recent;
  private final InstantSource clock;

  /** Holds whose expiry the ledger has reported, but may not have written yet. */
  private final Map<PublicId, Long> expired = new HashMap<>();

  private int reads;

  MessageSender(
      LedgerCalls calls, CardDirectory directory, RecentHolds recent, InstantSource clock) {
    this.calls = calls;
    this.directory = directory;
    this.recent = recent;
    this.clock = clock;
  }

  /** The result of the row that broke the chain; if none did, that of its last row. */
  CompletableFuture<RowResult> submit(List<Posting> chain) {
    return calls
        .submit(chain)
        .thenApply(
            rows ->
                rows.get(0).isCreated()
                    ? rows.get(rows.size() - 1)
                    : ChainResult.of(rows).result());
  }

  /**
   * Submits a chain that may end an authorisation's hold.
   *
   * @param heldChange minor units by which the card's holds rise
   */
  CompletableFuture<RowResult> change(Authorisation found, List<Posting> chain, long heldChange) {
    return submit(chain)
        .thenApply(
            result -> {
              if (result.isCreated()) {
                directory.limits().held(found.accounts(), heldChange);
              } else if (result.is(TransferResult.PENDING_TRANSFER_EXPIRED)) {
                expired.put(found.hold().id(), found.networkId());
              }
              return result;
            });
  }

  <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    if (++reads > READS_MAX) {
      throw CardError.HOLD_BUSY.error(
          "a hold was read " + READS_MAX + " times for one message, and kept changing");
    }
    return calls.read(query);
  }

  CompletableFuture<CardHistory> history(Function<CardHistories, CardHistory> query) {
    return read(
        ledger -> {
          CardHistory history = query.apply(new CardHistories(ledger));
          expired.forEach(history::expire);
          return history;
        });
  }

  /**
   * An authorisation of a message's card and acquirer as it was approved, if this acceptor has just
   * done so. It may be outdated, like any read, so only a chain that ends its hold may rely on it.
   */
  CompletableFuture<Optional<Authorisation>> recent(CardRequest message, long networkId) {
    String token = message.key().token();
    Optional<RecentHolds.Hold> hold =
        directory.find(token).flatMap(card -> recent.take(networkId, card));
    if (hold.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Posting row = hold.get().row();
    return read(ledger -> ledger.publicId(row.id()))
        .thenApply(
            id ->
                new CardHistory(List.of(Settled.of(row, id, hold.get().timestampNs())))
                    .find(message.acquirer(), networkId)
                    .filter(found -> found.request().token().equals(token)));
  }

  /** The time from which a history has every open hold. */
  long reachNs() {
    return CardHistories.reachNs(clock.instant());
  }

  long nowNs() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  /** Whether a row's id was in use before. */
  static boolean isTaken(RowResult row) {
    return row.is(TransferResult.EXISTS)
        || row.isTakenOtherwise()
        || row.is(TransferResult.ID_ALREADY_FAILED);
  }

  static void requireTaken(RowResult refusal) {
    if (!isTaken(refusal)) {
      throw MessageRows.unexpected(refusal);
    }
  }
}

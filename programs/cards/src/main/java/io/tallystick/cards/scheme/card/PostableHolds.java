package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The holds that a presentment can post without reading its card's history: those that still hold
 * exactly what their request was approved for. Not thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Every change of an authorisation ends its hold. So if the ledger accepts the post, the
 *       authorisation was as it is stated here, however old this state is.
 *   <li>An absence proves nothing. The hold may be too new or too old, may have replaced another,
 *       or may not have fitted, and only the card's history shows that there is none.
 * </ol>
 */
public final class PostableHolds implements Projection.State {
  /** A hold takes about 120 bytes, so holds fill less than a third of the heap. */
  private static final int HEAP_BYTES_PER_HOLD = 400;

  /** How far back it catches up. Most sales are presented sooner, so older holds have ended. */
  private static final Duration REACH = Duration.ofDays(4);

  private final long holdsMax;
  private final Map<Long, Hold> byNetworkId = new HashMap<>();
  private final Ids ids = new Ids();

  /**
   * @param parties a digest of its accounts and its acquirer
   * @param amount minor units
   */
  public record Hold(
      long idHigh,
      long idLow,
      long parties,
      long amount,
      int tolerancePpm,
      long expiresNs,
      boolean isAdvised) {
    PublicId id() {
      return new PublicId(new Id(idHigh, idLow));
    }
  }

  private record SavedHold(long networkId, Hold hold) {}

  /** Reads nothing yet. */
  static Projection<PostableHolds> of(Ledger ledger, long heapBytes) {
    long holdsMax = heapBytes / HEAP_BYTES_PER_HOLD;
    Feed recent = Feed.ofCodes(Code.HOLD).notBefore(() -> ledger.newestNs() - REACH.toNanos());
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "postable-holds-2",
            recent,
            () -> new PostableHolds(holdsMax),
            KryoFormat.ofParts(SavedHold.class, PostableHolds::saved, PostableHolds::restore)));
  }

  private PostableHolds(long holdsMax) {
    this.holdsMax = holdsMax;
  }

  @Override
  public void apply(Settled row) {
    long networkId = row.data().data64();
    byNetworkId.remove(networkId);
    if (CardHistory.isOrigin(row)) {
      MessageAnswered.read(row)
          .filter(event -> event.amount() == row.movement().amount() && event.amount() > 0)
          .ifPresent(event -> add(networkId, hold(row, event)));
    }
  }

  private Hold hold(Settled origin, MessageAnswered request) {
    Id id = origin.id().number();
    return new Hold(
        id.high(),
        id.low(),
        parties(origin.movement(), request.acquirer()),
        request.amount(),
        request.tolerancePpm(),
        origin.timestampNs() + TimeUnit.SECONDS.toNanos(origin.phase().timeoutSeconds()),
        request.type() == MessageType.ADVICE);
  }

  private long parties(Movement held, String acquirer) {
    return ids.digest(held.debit() + '|' + held.credit() + '|' + acquirer).low();
  }

  private void add(long networkId, Hold hold) {
    if (byNetworkId.size() < holdsMax) {
      byNetworkId.put(networkId, hold);
    }
  }

  /** The hold with a network id, if an acquirer has placed it on a card. */
  public Optional<Hold> find(long networkId, CardAccounts card, String acquirer) {
    return Optional.ofNullable(byNetworkId.get(networkId))
        .filter(hold -> hold.parties() == parties(card.debit(0), acquirer));
  }

  /** Expiries are no transfers of the program, so the feed lacks them. */
  @Override
  public void shorten(long cursorNs) {
    byNetworkId.values().removeIf(hold -> hold.expiresNs() <= cursorNs);
  }

  private Stream<SavedHold> saved() {
    return byNetworkId.entrySet().stream()
        .map(hold -> new SavedHold(hold.getKey(), hold.getValue()));
  }

  /** One by one, since a process with a larger heap may have written more than fit. */
  private void restore(SavedHold saved) {
    add(saved.networkId(), saved.hold());
  }
}

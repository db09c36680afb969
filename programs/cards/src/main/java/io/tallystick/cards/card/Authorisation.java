package io.tallystick.cards.card;

import io.tallystick.cards.ledger.Code;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An approved request and all that followed, rebuilt from its card's history. Not thread-safe. */
public final class Authorisation {
  private static final long NS_PER_SECOND = 1_000_000_000L;

  private final Settled origin;
  private final MessageNote request;

  /** Minor units that remain of each increment, by its id in hex. */
  private final Map<String, Long> increments = new HashMap<>();

  private final Set<String> rrns = new HashSet<>();

  /** Remaining amounts of earlier reversals, except those of increments; minor units. */
  private final Set<Long> loweredTo = new HashSet<>();

  private Settled hold;
  private Status status = Status.OPEN;
  private long authorised;
  private long presented;

  /** How its latest hold has ended, if at all. */
  public enum Status {
    OPEN,
    REVERSED,
    EXPIRED,
    PRESENTED
  }

  Authorisation(Settled origin, MessageNote request) {
    this.origin = origin;
    this.request = request;
    this.hold = origin;
    this.authorised =
        request.type() == MessageType.PARTIAL ? origin.movement().amount() : request.amount();
    rrns.add(request.rrn());
  }

  /** Applies the next transfer with its network id. */
  void apply(Settled row) {
    if (row.phase().type() == Phase.Type.HOLD) {
      hold = row;
      status = Status.OPEN;
    } else if (row.phase().endsHold()) {
      end(row.phase().hold(), row.phase().type());
    } else if (row.code() == Code.REPAYMENT) {
      PresentmentNote.of(row).ifPresent(note -> presented += note.amount());
    } else {
      MessageNote.of(row).ifPresent(note -> apply(row.data().data128(), note));
    }
  }

  private void apply(Id id, MessageNote note) {
    authorised = Math.max(0, authorised + note.change());
    if (note.type() == MessageType.INCREMENT) {
      increments.put(KeyedIds.hex(id), note.change());
      rrns.add(note.rrn());
    } else if (note.reversed().isEmpty()) {
      loweredTo.add(note.amount());
    } else {
      increments.computeIfPresent(note.reversed(), (increment, left) -> left + note.change());
    }
  }

  /** Records the end of a hold, unless a later one has replaced it. */
  void end(PublicId ended, Phase.Type by) {
    if (ended.equals(hold.id())) {
      status =
          switch (by) {
            case POST -> Status.PRESENTED;
            case EXPIRY -> Status.EXPIRED;
            case VOID, SINGLE, HOLD -> Status.REVERSED;
          };
    }
  }

  /** The id of its request. */
  public Id id() {
    return origin.data().data128();
  }

  public long networkId() {
    return origin.data().data64();
  }

  public MessageNote request() {
    return request;
  }

  public CardAccounts accounts() {
    return CardAccounts.of(origin.movement());
  }

  public Status status() {
    return status;
  }

  public boolean isOpen() {
    return status == Status.OPEN;
  }

  /** Whether it is a partial approval that found nothing to hold. */
  public boolean isDeclined() {
    return request.type() == MessageType.PARTIAL && origin.movement().amount() == 0;
  }

  /** Its latest hold. */
  public Settled hold() {
    return hold;
  }

  /** Minor units on hold now. */
  public long held() {
    return isOpen() ? hold.movement().amount() : 0;
  }

  /** Minor units after increments and reversals. An advice may hold less. */
  public long authorised() {
    return authorised;
  }

  /** Minor units of its presentments. */
  public long presented() {
    return presented;
  }

  /** Minor units that remain of an increment; empty if it has none with this id. */
  Optional<Long> increment(Id id) {
    return Optional.ofNullable(increments.get(KeyedIds.hex(id)));
  }

  boolean wasLoweredTo(long remains) {
    return loweredTo.contains(remains);
  }

  Set<String> rrns() {
    return rrns;
  }

  /** Increments do not postpone it. */
  public Instant expires() {
    return origin.time().plusSeconds(origin.phase().timeoutSeconds());
  }

  /** The timeout of a hold that replaces the current one: at least 1, since 0 means never. */
  int secondsLeft(long nowNs) {
    long timeout = origin.phase().timeoutSeconds();
    long passed = Math.max(0, nowNs - origin.timestampNs()) / NS_PER_SECOND;
    return (int) Math.max(1, timeout - passed);
  }

  /** The response to its request. */
  public CardResponse response() {
    return MessageRows.response(request, networkId(), origin.movement().amount());
  }
}

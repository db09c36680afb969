package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.calendar.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.LastUpdateTime;
import quickfix.field.MsgType;
import quickfix.field.NoPartyIDs;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestType;

/**
 * The desk's request for a venue's trades (35=AD), as CME STP specifies it. It ends with its
 * connection, and the next one has the venue replay its reports from a LastUpdateTime (779) on.
 *
 * <p>Invariant: the ledger has every report that is older than {@link #received}, as a trade or as
 * a task. Thread-safe.
 */
final class Subscription {
  /** CME refuses a start that lies more than 31 days back. */
  private static final Duration REACH = Duration.ofDays(30);

  /** CME asks for this pause before a refused request is repeated. */
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** No report is still on its way after this time. */
  private static final Duration DELAY_MAX = Duration.ofDays(7);

  /**
   * No message ends a replay, so it is over once it has brought nothing for this time. Waiting
   * longer only makes the next replay longer, while stopping early loses fills.
   */
  private static final Duration REPLAY_PAUSE_MAX = Duration.ofHours(1);

  private enum State {
    DUE,
    REQUESTED,
    ACCEPTED,
    REFUSED
  }

  private record Request(String id, Instant from, Instant at) {}

  private final FixSession.Subscribe config;
  private final Cooldown retry = new Cooldown(RETRY);
  private final Cooldown replay = new Cooldown(REPLAY_PAUSE_MAX);

  private State state = State.DUE;
  private Optional<Request> request = Optional.empty();
  private Optional<Instant> received = Optional.empty();

  /** The latest stored report of this connection. It may have overtaken others of the replay. */
  private Optional<Instant> latest = Optional.empty();

  /** The first reason since the last acceptance. Later ones may differ in a time or an id. */
  private Optional<String> refusal = Optional.empty();

  Subscription(FixSession.Subscribe config) {
    this.config = config;
  }

  /** Empty before the session's first start. */
  synchronized Optional<Instant> received() {
    return received;
  }

  synchronized void advance(Instant time) {
    if (received.map(time::isAfter).orElse(true)) {
      received = Optional.of(time.truncatedTo(ChronoUnit.SECONDS));
    }
  }

  /** The ledger has a report with this LastUpdateTime, and all that arrived before it. */
  synchronized void stored(Instant time, Instant now) {
    if (request.filter(one -> time.isBefore(one.at)).isPresent()) {
      replay.begin(now);
    }
    latest = latest.filter(time::isBefore).or(() -> Optional.of(time));
    if (hasReplayed(now)) {
      latest.ifPresent(this::advance);
    }
  }

  private boolean hasReplayed(Instant now) {
    return state == State.ACCEPTED && replay.isOver(now);
  }

  /** The venue has nothing to send. Without this, a month without trades would exceed the reach. */
  synchronized void idle(Instant now) {
    if (hasReplayed(now)) {
      latest.ifPresent(this::advance);
      advance(now.truncatedTo(ChronoUnit.DAYS).minus(DELAY_MAX));
    }
  }

  /** A connection has begun or ended. */
  synchronized void restart() {
    state = State.DUE;
    request = Optional.empty();
    latest = Optional.empty();
  }

  /** The request that is due. An unanswered one is not repeated, since CME refuses a duplicate. */
  synchronized Optional<Message> next(Instant now) {
    if (state != State.DUE && (state != State.REFUSED || !retry.isOver(now))) {
      return Optional.empty();
    }
    Instant wanted = received.orElseThrow().minus(SessionHours.SLACK);
    Instant earliest = now.minus(REACH).truncatedTo(ChronoUnit.SECONDS);
    request =
        Optional.of(
            new Request(
                Long.toString(now.toEpochMilli()),
                wanted.isAfter(earliest) ? wanted : earliest,
                now));
    state = State.REQUESTED;
    replay.begin(now);
    return request.map(this::message);
  }

  private Message message(Request next) {
    Message message = new Message();
    message.getHeader().setString(MsgType.FIELD, MsgType.TRADE_CAPTURE_REPORT_REQUEST);
    message.setString(TradeRequestID.FIELD, next.id);
    message.setInt(
        TradeRequestType.FIELD,
        TradeRequestType.MATCHED_TRADES_MATCHING_CRITERIA_PROVIDED_ON_REQUEST);
    message.setChar(SubscriptionRequestType.FIELD, SubscriptionRequestType.SNAPSHOT_UPDATES);
    message.setUtcTimeStamp(
        LastUpdateTime.FIELD,
        LocalDateTime.ofInstant(next.from, ZoneOffset.UTC),
        /* includeMilliseconds= */ false);
    config.tags().forEach(message::setString);
    for (Map<Integer, String> fields : config.parties()) {
      Group party =
          new Group(
              NoPartyIDs.FIELD,
              PartyID.FIELD,
              new int[] {PartyID.FIELD, PartyIDSource.FIELD, PartyRole.FIELD});
      fields.forEach(party::setString);
      message.addGroup(party);
    }
    return message;
  }

  synchronized boolean isCurrent(String requestId) {
    return request.filter(one -> one.id.equals(requestId)).isPresent();
  }

  /** Has no effect for an earlier request, or once the venue has ended this one. */
  synchronized void accepted(String requestId) {
    if (state == State.REQUESTED && isCurrent(requestId)) {
      state = State.ACCEPTED;
      refusal = Optional.empty();
    }
  }

  /** Also ends an accepted one. Returns whether it is the first refusal in a row. */
  synchronized boolean refused(String reason, Instant now) {
    state = State.REFUSED;
    retry.begin(now);
    boolean isFirst = refusal.isEmpty();
    refusal = refusal.or(() -> Optional.of(reason));
    return isFirst;
  }

  synchronized boolean isUndecided() {
    return state == State.DUE || state == State.REQUESTED;
  }

  synchronized Optional<Instant> requestedAt() {
    return request.map(Request::at);
  }

  /** Whether the venue has agreed to send all reports of a gap again. */
  synchronized boolean replays(Gap gap) {
    // A gap's end is rounded up to a second.
    return state == State.ACCEPTED
        && request
            .filter(
                one -> !gap.from().isBefore(one.from) && !gap.to().isAfter(one.at.plusSeconds(1)))
            .isPresent();
  }

  /** Why no trades arrive; empty if they do. */
  synchronized Optional<String> fault() {
    return refusal
        .map(reason -> "the venue refuses the subscription (" + reason + "), so no trades arrive")
        .or(
            () ->
                Optional.of("the venue has not answered the subscription")
                    .filter(any -> state == State.REQUESTED));
  }
}

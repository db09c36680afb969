package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.SessionEvent;
import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.event.SessionEvent.NumbersApplied;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.event.SessionEvent.Received;
import io.tallystick.fx.trades.event.SessionEvent.Replayed;
import io.tallystick.fx.trades.event.SessionEvent.Stopped;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.cli.Failures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import quickfix.MessageStore;
import quickfix.field.LastUpdateTime;
import quickfix.field.TransactTime;

/**
 * Guards the sequence numbers of a session that connects out, across connections and servers.
 *
 * <p>Invariant: if a reset or a refused logon may have lost fills, the session has a task, or the
 * venue has accepted a subscription that replays them. A task is first written beside the store,
 * and from there to the ledger, so no session waits for the ledger. Thread-safe.
 */
final class VenueLink {
  /** With a heartbeat interval, it stays below {@link SessionHours#SLACK}. */
  private static final Duration BETWEEN_WRITES = Duration.ofSeconds(10);

  /** How far back a task reaches if the desk has no state of the session: its longest period. */
  private static final Duration UNKNOWN_PAST = Duration.ofDays(7);

  private final FixSession config;
  private final SessionHours hours;
  private final Path file;
  private final InstantSource clock;
  private final FixEvents events;
  private final VenueState state;
  private final SessionWatch watch = new SessionWatch();

  private final Optional<Subscription> subscription;
  private final Cooldown progressPause = new Cooldown(BETWEEN_WRITES);
  private CompletableFuture<Void> progress = CompletableFuture.completedFuture(null);
  private volatile Instant loggedOnAt = Instant.EPOCH;

  /** Of the first unrecorded event. */
  private Optional<CompletableFuture<Void>> recording = Optional.empty();

  /** Until a logon succeeds. Not stored, so a restart or a takeover tries again at once. */
  private Optional<RefusedLogon> refused = Optional.empty();

  VenueLink(FixSession config, Path file, MessageStore store, BankPort.Shared shared)
      throws IOException {
    this.config = config;
    this.hours = new SessionHours(config);
    this.file = file;
    this.clock = shared.clock();
    this.events = shared.events();
    this.subscription =
        Optional.of(config.link().subscribe())
            .filter(FixSession.Subscribe::isOn)
            .map(Subscription::new);
    Optional<VenueState> stored = VenueState.read(file);
    this.state = stored.orElseGet(VenueState::new);
    if (stored.isEmpty() && store.getNextTargetMsgSeqNum() > 1) {
      // The session is in use, so the next logon is not the first of the store's period.
      state.begun = Optional.of(store.getCreationTime().toInstant());
      state.heard = Optional.of(clock.instant());
    }
  }

  Optional<Subscription> subscription() {
    return subscription;
  }

  /** Whether the session subscribes, and nothing tells from when the venue is to replay. */
  boolean lacksStart(SessionStatus status) {
    return subscription.isPresent() && received().isEmpty() && status.received().isEmpty();
  }

  /**
   * Sets the first start. That happens before the first logon, so trades that are dealt while it
   * fails are requested too.
   *
   * @param predecessor where the subscriptions of the venue's removed sessions have ended
   * @param removed when a removed session was last heard. It may have been another venue's, so it
   *     opens a task in place of a replay
   */
  synchronized void startSubscription(Optional<Instant> predecessor, Optional<Instant> removed) {
    Instant now = clock.instant();
    Optional<Instant> start = predecessor.or(() -> state.heard);
    if (start.isEmpty() && removed.isPresent()) {
      addGap(removed.get(), now);
      save();
    }
    subscription.orElseThrow().advance(start.orElse(now));
  }

  /** The venue has refused or ended the subscription. */
  void subscriptionRefused(String reason) {
    Subscription own = subscription.orElseThrow();
    if (own.refused(reason, clock.instant())) {
      events.alarm(config, TradeError.FIX_SESSION_UNSUBSCRIBED.code(), own.fault().orElse(reason));
    }
  }

  /** The ledger has a report of the subscription, and all before it. */
  void stored(FixFields report) {
    // A time in the future would skip the reports until then.
    Instant now = clock.instant();
    DropCopies.time(report, LastUpdateTime.FIELD)
        .ifPresent(time -> subscription.orElseThrow().stored(time.isAfter(now) ? now : time, now));
  }

  /** The venue has sent a heartbeat of its own accord. */
  void idle() {
    subscription.ifPresent(own -> own.idle(clock.instant()));
  }

  /** Whether a trade may have been dealt while the desk was not receiving any. */
  boolean isLate(FixFields report) {
    Instant since = subscription.flatMap(Subscription::requestedAt).orElse(loggedOnAt);
    return DropCopies.time(report, TransactTime.FIELD)
        .or(() -> DropCopies.time(report, LastUpdateTime.FIELD))
        .filter(since.plus(SessionHours.SLACK)::isAfter)
        .isPresent();
  }

  synchronized boolean isStopped() {
    return state.isStopped;
  }

  synchronized boolean isRefused() {
    return refused.isPresent();
  }

  synchronized boolean mayLogOn(Map<Integer, Instant> secretsSavedAt) {
    return !state.isStopped
        && refused.map(last -> last.allowsLogon(clock.instant(), secretsSavedAt)).orElse(true);
  }

  /** The venue has answered a logon with a Logout. */
  synchronized void logonRefused(String status, String text, Map<Integer, Instant> secretsSavedAt) {
    refused = RefusedLogon.of(status, text, clock.instant(), secretsSavedAt);
  }

  /**
   * A logon has failed, and the venue has not shown that its numbers continue. If it has restarted
   * them, they may pass the expected one before it admits the desk.
   */
  synchronized void logonFailed() {
    if (hasPeriodBegun(clock.instant()) && !state.wasRefused) {
      state.wasRefused = true;
      save();
    }
  }

  /** Whether the next logon has 141=Y. */
  synchronized boolean wantsReset() {
    return switch (config.link().logon().resetFlag()) {
      case NEVER -> false;
      case FIRST -> !hasPeriodBegun(clock.instant());
      case EVERY -> true;
    };
  }

  private boolean hasPeriodBegun(Instant now) {
    return state.begun.filter(begun -> hours.isSamePeriod(begun, now)).isPresent();
  }

  /**
   * @param hasResetFlag whether either end's Logon had 141=Y
   */
  synchronized void loggedOn(boolean hasResetFlag) {
    refused = Optional.empty();
    Instant now = clock.instant();
    boolean hasBegun = hasPeriodBegun(now);
    if (mayHaveLostFills(hasResetFlag, now)) {
      addGap(now);
    }
    if (hasResetFlag || !hasBegun) {
      state.isEstablished = false;
    }
    state.wasRefused = false;
    loggedOnAt = now;
    subscription.ifPresent(Subscription::restart);
    if (hasResetFlag || state.heard.isEmpty()) {
      state.heard = Optional.of(now);
    }
    state.begun = Optional.of(now);
    save();
  }

  private boolean mayHaveLostFills(boolean hasResetFlag, Instant now) {
    // A venue keeps no reports for a subscriber that is away.
    if (received().isPresent()) {
      return true;
    }
    return hasResetFlag
        || (hasPeriodBegun(now)
            ? state.wasRefused
            : state.heard.filter(at -> hours.hasMissedFills(at, now)).isPresent());
  }

  private Optional<Instant> received() {
    return subscription.flatMap(Subscription::received);
  }

  /** The venue has skipped messages with a SequenceReset that is no gap fill. */
  synchronized void skipped() {
    addGap(clock.instant());
    save();
  }

  private void addGap(Instant now) {
    addGap(received().or(() -> state.heard).orElse(now.minus(UNKNOWN_PAST)), now);
  }

  /** It begins earlier, since the last messages may not have reached the ledger. */
  private void addGap(Instant last, Instant now) {
    Instant from = (last.isAfter(now) ? now : last).minus(SessionHours.SLACK);
    state.unrecorded.add(
        new Gap(
            config.label(),
            from.truncatedTo(ChronoUnit.SECONDS),
            now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)));
  }

  /** A message has arrived in sequence, and is no retransmission. */
  synchronized void heard() {
    Instant now = clock.instant();
    boolean isDue = state.heard.map(at -> Cooldown.isOver(at, BETWEEN_WRITES, now)).orElse(true);
    if (!state.isStopped && (isDue || !state.isEstablished)) {
      state.heard = Optional.of(now);
      state.isEstablished = true;
      save();
    }
  }

  /**
   * The venue has logged out in sequence, and the ledger has all its reports. Around the end of a
   * period, that proves that the desk has the whole period.
   */
  synchronized void loggedOutInSequence() {
    Instant now = clock.instant();
    Instant later = now.plus(SessionHours.SLACK);
    if (!state.isStopped && !hours.isSamePeriod(now.minus(SessionHours.SLACK), later)) {
      state.heard = Optional.of(later);
      save();
    }
  }

  /** Stops the session, unless the fault ends by itself. */
  synchronized void stopFor(SequenceFault fault) {
    Instant now = clock.instant();
    // Around a scheduled reset, the end whose clock is ahead has already restarted its numbers.
    boolean isHarmless =
        switch (fault.cause()) {
          case THEIRS_TOO_LOW, OURS_TOO_HIGH ->
              !hours.isSamePeriod(now, now.plus(SessionHours.SLACK));
          case OURS_TOO_LOW -> !hours.isSamePeriod(now.minus(SessionHours.SLACK), now);
          case RESTARTED -> !state.isEstablished;
        };
    if (isHarmless && fault.cause() == Stopped.Cause.OURS_TOO_LOW) {
      // The venue's period is still running, and its last fills will end with it.
      addGap(now);
      save();
    }
    if (isHarmless || state.isStopped) {
      return;
    }
    state.isStopped = true;
    Stopped stop =
        new Stopped(
            config.label(), now.truncatedTo(ChronoUnit.MILLIS), fault.cause(), fault.expected());
    state.unrecorded.add(stop);
    save();
    events.problem(config, stop.reason());
  }

  synchronized boolean hasApplied(NumbersSet order) {
    return state.applied.equals(Optional.of(order.at()));
  }

  /**
   * Sets the numbers of a closed session. It drops the sent messages, which the venue may request
   * under numbers that now mean others.
   */
  synchronized void apply(NumbersSet order, MessageStore store, SendQueue.Commit commit)
      throws IOException {
    Instant now = clock.instant();
    boolean isCurrent = hours.isSamePeriod(store.getCreationTime().toInstant(), now);
    int in = isCurrent ? store.getNextTargetMsgSeqNum() : 1;
    int out = isCurrent ? store.getNextSenderMsgSeqNum() : 1;
    store.reset();
    store.setNextTargetMsgSeqNum(order.nextIn() == 0 ? in : order.nextIn());
    store.setNextSenderMsgSeqNum(order.nextOut() == 0 ? out : order.nextOut());
    commit.run();
    // A venue that expects a lower number has usually restarted its own too.
    if (order.nextIn() > in
        || (order.nextOut() > 0 && order.nextOut() < out)
        || (state.isStopped && order.nextIn() > 0)
        || (state.heard.isPresent() && !hasPeriodBegun(now))) {
      addGap(now);
    }
    state.unrecorded.add(new NumbersApplied(config.label(), order.at()));
    state.applied = Optional.of(order.at());
    state.begun = Optional.of(now);
    state.isEstablished = false;
    state.isStopped = false;
    state.write(file);
  }

  /** Passes the next event to the desk's thread, once the ledger has the last. Never waits. */
  synchronized void record(DeskQueue desk, SessionStatus status) {
    if (recording.filter(CompletableFuture::isDone).isPresent()) {
      if (!recording.get().isCompletedExceptionally()) {
        state.unrecorded.remove(0);
        save();
      }
      recording = Optional.empty();
    }
    if (recording.isEmpty() && state.unrecorded.removeIf(this::isReplayed)) {
      save();
    }
    if (recording.isEmpty()
        && !state.unrecorded.isEmpty()
        && !awaitsReplay(state.unrecorded.get(0))) {
      recording = Optional.of(desk.record(state.unrecorded.get(0)));
    }
    subscription.ifPresent(own -> recordProgress(own, desk, status));
  }

  private boolean isReplayed(SessionEvent event) {
    return event instanceof Gap gap && subscription.filter(own -> own.replays(gap)).isPresent();
  }

  /** A gap waits a minute for the venue's answer, so that a routine logon opens no task. */
  private boolean awaitsReplay(SessionEvent event) {
    return event instanceof Gap gap
        && subscription.filter(Subscription::isUndecided).isPresent()
        && clock.instant().isBefore(gap.to().plus(SessionHours.SLACK));
  }

  /** Only the ledger keeps it, so that a recovery sets it back together with the trades. */
  private void recordProgress(Subscription own, DeskQueue desk, SessionStatus status) {
    Optional<Instant> stored = status.received().map(Received::until);
    stored.ifPresent(own::advance);
    if (!progress.isDone()) {
      return;
    }
    Optional<Gap> replayed = status.gap().filter(own::replays);
    if (replayed.isPresent()) {
      progress =
          desk.record(new Replayed(config.label(), replayed.get().from(), replayed.get().to()));
    } else if (!own.received().equals(stored) && progressPause.tryBegin(clock.instant())) {
      progress =
          desk.record(new Received(config.label(), own.received().orElseThrow(), config.venue()));
    }
  }

  /** The alarm that is due for an open task. */
  synchronized Optional<SessionWatch.Alarm> alarm(SessionStatus status) {
    String command = "./tallystick fx session set " + config.label();
    Optional<SessionWatch.Alarm> fault =
        status
            .gap()
            .map(
                gap ->
                    new SessionWatch.Alarm(
                        TradeError.FIX_SESSION_GAP.code(),
                        "compare the venue's trades since %s, then run %s --compared-until %s"
                            .formatted(gap.from(), command, gap.to())));
    Optional<String> unsubscribed = subscription.flatMap(Subscription::fault);
    if (unsubscribed.isPresent()) {
      fault =
          Optional.of(
              new SessionWatch.Alarm(
                  TradeError.FIX_SESSION_UNSUBSCRIBED.code(), unsubscribed.get()));
    }
    if (refused.isPresent()) {
      fault =
          Optional.of(
              new SessionWatch.Alarm(
                  TradeError.FIX_SESSION_DOWN.code(),
                  "the venue refuses the logon (%s). Save %s.password again for a new try"
                      .formatted(refused.get().reason(), config.label())));
    }
    if (state.isStopped || status.stop().isPresent()) {
      String reason = status.stop().map(Stopped::reason).orElse("a sequence number is too low");
      fault =
          Optional.of(
              new SessionWatch.Alarm(
                  TradeError.FIX_SESSION_STOPPED.code(),
                  reason + ": run " + command + " with --next-in or --next-out"));
    }
    Instant now = clock.instant();
    return watch.check(fault.filter(any -> hours.isOpen(now)), now);
  }

  /** After a failure the state still holds in memory, and its events still reach the ledger. */
  private void save() {
    try {
      state.write(file);
    } catch (IOException e) {
      events.problem(config, "the session's state cannot be stored: " + Failures.line(e));
    }
  }
}

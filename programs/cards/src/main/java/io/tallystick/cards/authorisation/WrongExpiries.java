package io.tallystick.cards.authorisation;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.LockOutLifted;
import io.tallystick.cards.scheme.event.cardholder.WrongExpirySent;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stops an acquirer's requests for a card whose expiry is being guessed. Only different dates
 * count, so neither repeats nor a merchant's outdated card on file stop it. An acceptor counts its
 * own declines at once, and reads those of others from the ledger. Thread-safe.
 */
public final class WrongExpiries {
  private static final int DATES_MAX = 5;
  private static final Duration COUNTED_FOR = Duration.ofHours(24);
  private static final Duration STOP = Duration.ofHours(1);
  private static final Duration KEPT_FOR = COUNTED_FOR.plus(STOP);
  private static final Duration PRUNE_EVERY = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Alarms alarms;
  private final Projection<?> reports;

  /** Judged only at the end of a reading, since a later report may lift their lock-out. */
  private final Set<Guesser> reported = new HashSet<>();

  /** When each wrong date was first seen, within {@link #KEPT_FOR}. */
  private final Map<Guesser, Map<String, Instant>> dates = new HashMap<>();

  private final Map<Guesser, Instant> stoppedUntil = new ConcurrentHashMap<>();
  private Instant pruned = Instant.EPOCH;

  private record Guesser(String token, String acquirer) {
    static Guesser of(CardRequest request) {
      return new Guesser(request.key().token(), request.acquirer());
    }
  }

  WrongExpiries(Ledger ledger, InstantSource clock, Alarms alarms) {
    Feed feed =
        Feed.ofCodes(Code.WRONG_EXPIRY, Code.LOCK_OUT_LIFTED)
            .notBefore(
                () -> ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant().minus(KEPT_FOR)));
    this.reports = Projection.following(ledger, feed, this::apply);
    this.clock = clock;
    this.alarms = alarms;
  }

  /** By acquirer, when its lock-out from a card ends. Reads the last day's wrong dates. */
  public static SortedMap<String, Instant> lockOuts(
      Ledger ledger, InstantSource clock, String token) {
    WrongExpiries all = new WrongExpiries(ledger, clock, (code, text) -> {});
    all.catchUp();
    SortedMap<String, Instant> ends = new TreeMap<>();
    all.stoppedUntil.forEach(
        (guesser, until) -> {
          if (guesser.token().equals(token)) {
            ends.put(guesser.acquirer(), until.truncatedTo(ChronoUnit.SECONDS));
          }
        });
    return ends;
  }

  /** Ends a card's lock-outs, and starts its counts again. Returns false if it has none. */
  public static boolean lift(Ledger ledger, InstantSource clock, String token, String who) {
    long asOfNs = ledger.newestNs();
    if (lockOuts(ledger, clock, token).isEmpty()) {
      return false;
    }
    Posting lifted = new LockOutLifted(token, who).posting(asOfNs, new Ids());
    RowResult result = ledger.submit(List.of(lifted)).join().get(0);
    if (!result.isSettled()) {
      throw MessageRows.unexpected(result);
    }
    return true;
  }

  boolean stops(CardRequest request) {
    return isStopped(Guesser.of(request));
  }

  private boolean isStopped(Guesser guesser) {
    Instant until = stoppedUntil.get(guesser);
    return until != null && clock.instant().isBefore(until);
  }

  /** Counts a request's wrong date. Returns the transfer that reports it to other acceptors. */
  public Posting count(CardRequest request) {
    Guesser guesser = Guesser.of(request);
    String date = request.acceptance().expiry();
    add(guesser, date, clock.instant());
    judge(guesser);
    return new WrongExpirySent(guesser.token(), guesser.acquirer(), date)
        .posting(request.key(), new Ids());
  }

  /** Reads the wrong dates that acceptors have reported. Only one thread may call it. */
  void catchUp() {
    reports.catchUp();
    prune(clock.instant().minus(KEPT_FOR));
    reported.forEach(this::judge);
    reported.clear();
  }

  private void apply(Settled report) {
    LockOutLifted.read(report).ifPresent(lifted -> forget(lifted.token()));
    WrongExpirySent.read(report)
        .ifPresent(
            sent -> {
              Guesser guesser = new Guesser(sent.token(), sent.acquirer());
              add(guesser, sent.expiry(), report.time());
              reported.add(guesser);
            });
  }

  private synchronized void add(Guesser guesser, String date, Instant time) {
    dates
        .computeIfAbsent(guesser, any -> new HashMap<>())
        .merge(date, time, (one, other) -> one.isBefore(other) ? one : other);
  }

  private synchronized void forget(String token) {
    dates.keySet().removeIf(guesser -> guesser.token().equals(token));
    stoppedUntil.keySet().retainAll(dates.keySet());
  }

  private synchronized void judge(Guesser guesser) {
    Map<String, Instant> seen = dates.get(guesser);
    if (seen == null) {
      return;
    }
    Instant newest = Collections.max(seen.values());
    long count = seen.values().stream().filter(newest.minus(COUNTED_FOR)::isBefore).count();
    Instant until = newest.plus(STOP);
    if (count < DATES_MAX || !clock.instant().isBefore(until)) {
      return;
    }
    if (!isStopped(guesser)) {
      alarms.alarm(
          CardError.EXPIRY_GUESSED.code(),
          "%s has sent %d wrong expiry dates for card %s: its requests for the card get 59 until %s"
              .formatted(
                  guesser.acquirer(),
                  count,
                  guesser.token(),
                  until.truncatedTo(ChronoUnit.SECONDS)));
    }
    stoppedUntil.put(guesser, until);
  }

  private synchronized void prune(Instant oldest) {
    if (oldest.isAfter(pruned.plus(PRUNE_EVERY))) {
      pruned = oldest;
      dates.values().forEach(seen -> seen.values().removeIf(oldest::isAfter));
      dates.values().removeIf(Map::isEmpty);
      stoppedUntil.keySet().retainAll(dates.keySet());
    }
  }
}

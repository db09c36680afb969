package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.RateChart;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RefusedTransfers;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Approvals and declines in each second of the last minute, from the ledger. A decline for lack of
 * funds is a refused hold; where those could not be read, the declines are unknown. Not
 * thread-safe.
 */
final class AuthorisationCounts {
  private static final int SECONDS = 60;

  /** Batches appear shortly after their transfers, so each read repeats the end of the last one. */
  private static final Duration OVERLAP = Duration.ofSeconds(1);

  private final Ledger ledger;
  private final Projection<?> messages;
  private final NavigableMap<Instant, Integer> approved = new TreeMap<>();
  private final NavigableMap<Instant, Integer> declined = new TreeMap<>();

  /** Times of refused holds, which are unique. */
  private final NavigableSet<Instant> refused = new TreeSet<>();

  private final Set<Instant> unknown = new HashSet<>();
  private Instant first = Instant.EPOCH;
  private Instant refusalsReadTo = Instant.EPOCH;

  AuthorisationCounts(Ledger ledger) {
    this.ledger = ledger;
    Feed recent = Feed.ofCodes(Code.HOLD, Code.MESSAGE).notBefore(() -> nanos(first));
    this.messages = Projection.following(ledger, recent, this::count);
  }

  /** The chart up to the last complete second. */
  RateChart chart(PageClock clock, long newestNs) {
    first = second(clock.now()).minusSeconds(SECONDS);
    List<Instant> seconds = IntStream.range(0, SECONDS).mapToObj(first::plusSeconds).toList();
    messages.catchUp(newestNs);
    readRefusals(clock.now());
    approved.headMap(first).clear();
    declined.headMap(first).clear();
    refused.headSet(first).clear();
    unknown.removeIf(first::isAfter);
    String note =
        unknown.isEmpty()
            ? "The last minute"
            : "The last minute; declines are unknown where their line has a gap";
    return new RateChart("Authorisations a second", note, seconds, clock)
        .line(
            "Approved",
            seconds.stream().map(one -> Optional.of(approved.getOrDefault(one, 0))).toList())
        .line("Declined", seconds.stream().map(this::declines).toList());
  }

  private Optional<Integer> declines(Instant second) {
    int all =
        declined.getOrDefault(second, 0) + refused.subSet(second, second.plusSeconds(1)).size();
    return unknown.contains(second) ? Optional.empty() : Optional.of(all);
  }

  /** The counts to which a step belongs, if it determines a response. */
  private Optional<Map<Instant, Integer>> countsOf(Change change) {
    if (change instanceof Change.Decided decided) {
      return Optional.of(decided.outcome() == Change.Outcome.APPROVED ? approved : declined);
    }
    if (change instanceof Change.Received received
        && (received.message().type().isAdvice() || !received.refusal().isEmpty())) {
      return Optional.of(received.message().type() == MessageType.ADVICE ? approved : declined);
    }
    return Optional.empty();
  }

  private void count(Settled row) {
    RouteStep.read(row)
        .flatMap(step -> countsOf(step.change()))
        .ifPresent(counts -> counts.merge(second(row.time()), 1, Integer::sum));
    MessageAnswered.read(row)
        .filter(note -> !note.type().isReversal())
        .map(note -> MessageRows.response(note, row.data().data64(), row.movement().amount()))
        .map(response -> response.code().isApproval() ? approved : declined)
        .ifPresent(counts -> counts.merge(second(row.time()), 1, Integer::sum));
  }

  private void readRefusals(Instant now) {
    Instant from = refusalsReadTo.isAfter(first) ? refusalsReadTo : first;
    RefusedTransfers read = ledger.refusedSince(Code.HOLD, nanos(from));
    for (Settled hold : read.transfers()) {
      // Only first holds: a refused increment is recorded as a message too.
      if (hold.data().data64() == MessageKey.networkId(hold.data().data128())) {
        refused.add(hold.time());
      }
    }
    if (read.completeFromNs() > nanos(from)) {
      for (Instant at = second(from);
          nanos(at) < read.completeFromNs() && at.isBefore(now);
          at = at.plusSeconds(1)) {
        unknown.add(at);
      }
    }
    refusalsReadTo = now.minus(OVERLAP);
  }

  private static Instant second(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }

  private static long nanos(Instant time) {
    return Instant.EPOCH.until(time, ChronoUnit.NANOS);
  }
}

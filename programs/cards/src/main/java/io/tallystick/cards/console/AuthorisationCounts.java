package io.tallystick.cards.console;

import io.tallystick.cards.card.MessageNote;
import io.tallystick.cards.card.MessageRows;
import io.tallystick.cards.ledger.Code;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.RateChart;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NewTransfers;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Approvals and declines in each second of the last minute, from the ledger. Not thread-safe. */
final class AuthorisationCounts {
  private static final int SECONDS = 60;

  private final List<NewTransfers> sources;
  private final NavigableMap<Instant, Integer> approved = new TreeMap<>();
  private final NavigableMap<Instant, Integer> declined = new TreeMap<>();

  AuthorisationCounts(Ledger ledger) {
    this.sources =
        List.of(new NewTransfers(ledger, Code.HOLD), new NewTransfers(ledger, Code.MESSAGE));
  }

  /** The chart up to the last complete second. */
  RateChart chart(PageClock clock, long newestNs) {
    Instant first = clock.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(SECONDS);
    long fromNs = Instant.EPOCH.until(first, ChronoUnit.NANOS);
    sources.forEach(source -> source.between(fromNs, newestNs).forEach(this::count));
    approved.headMap(first).clear();
    declined.headMap(first).clear();
    List<Instant> seconds = IntStream.range(0, SECONDS).mapToObj(first::plusSeconds).toList();
    return new RateChart(
            "Authorisations a second", "The last minute, as recorded on the ledger", seconds, clock)
        .line("Approved", seconds.stream().map(one -> approved.getOrDefault(one, 0)).toList())
        .line("Declined", seconds.stream().map(one -> declined.getOrDefault(one, 0)).toList());
  }

  private void count(Settled row) {
    MessageNote.of(row)
        .filter(note -> !note.type().isReversal())
        .map(note -> MessageRows.response(note, row.data().data64(), row.movement().amount()))
        .map(response -> response.code().isApproval() ? approved : declined)
        .ifPresent(
            counts -> counts.merge(row.time().truncatedTo(ChronoUnit.SECONDS), 1, Integer::sum));
  }
}

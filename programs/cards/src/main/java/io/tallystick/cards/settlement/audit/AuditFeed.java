package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.settlement.closing.WindowDesk.Progress;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The events of {@link UnbackedCredits}. It reads each chain of a period once. Not thread-safe. */
final class AuditFeed implements Feed {
  /** Fundings are the only events that come in masses; this many take about 30 MB. */
  private static final int PART_FUNDINGS = 50_000;

  /** Credits whose files are looked up together. */
  private static final int TOGETHER = Ledger.ROWS_MAX;

  private final Ids ids = new Ids();

  /** When a file was being cleared, in nanoseconds since 1970. */
  private record Span(long takenNs, long finishedNs) {
    boolean includes(RecordProof record) {
      long atNs = record.first().timestampNs();
      return atNs > takenNs && (atNs < finishedNs || record.isRetry());
    }
  }

  @Override
  public Progress read(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each) {
    long endNs = Math.min(toNs, ledger.newestNs());
    LongAdder skipped = new LongAdder();
    long startNs = fromNs;
    for (long partEndNs : partEnds(ledger, fromNs, endNs)) {
      events(ledger, startNs, partEndNs, skipped).forEach(each);
      startNs = partEndNs + 1;
    }
    return new Progress(endNs, skipped.sum());
  }

  /** Chains arrive newest first, so a part's events wait in memory. It ends before a funding. */
  private static SortedSet<Long> partEnds(Ledger ledger, long fromNs, long toNs) {
    SortedSet<Long> endsNs = new TreeSet<>();
    if (fromNs <= toNs) {
      endsNs.add(toNs);
      LongAdder fundings = new LongAdder();
      ledger.forEach(
          Query.of(Code.CARD_FUNDING).between(fromNs, toNs),
          row -> {
            fundings.increment();
            if (fundings.sum() % PART_FUNDINGS == 0 && row.timestampNs() > fromNs) {
              endsNs.add(row.timestampNs() - 1);
            }
          });
    }
    return endsNs;
  }

  private List<Settled> events(Ledger ledger, long fromNs, long toNs, LongAdder rows) {
    ChainAudit audit = new ChainAudit(ledger::publicId);
    List<Settled> events = new ArrayList<>();
    List<ChainAudit.Credit> credits = new ArrayList<>();
    ledger.chains(
        fromNs,
        toNs,
        chain -> {
          rows.add(chain.size());
          events.addAll(UnbackedCredits.events(chain));
          events.addAll(UnbackedCredits.releases(chain));
          credits.addAll(audit.credits(chain));
          if (credits.size() >= TOGETHER) {
            events.addAll(withoutRecord(ledger, credits));
            credits.clear();
          }
        });
    events.addAll(withoutRecord(ledger, credits));
    events.sort(Comparator.comparingLong(Settled::timestampNs));
    rows.add(-events.size());
    return events;
  }

  private List<Settled> withoutRecord(Ledger ledger, List<ChainAudit.Credit> credits) {
    Map<Id, Span> files =
        spans(
            ledger,
            credits.stream()
                .flatMap(credit -> credit.record().stream())
                .map(RecordProof::file)
                .filter(file -> !file.equals(Id.ZERO))
                .distinct()
                .toList());
    Predicate<RecordProof> isOfFile =
        record -> files.containsKey(record.file()) && files.get(record.file()).includes(record);
    return credits.stream()
        .filter(credit -> credit.record().filter(isOfFile).isEmpty())
        .map(UnbackedCredits::event)
        .toList();
  }

  /** Those of the files that were accepted. One that was abandoned can still be cleared. */
  private Map<Id, Span> spans(Ledger ledger, List<Id> files) {
    Map<Id, Settled> taken = Lookups.settled(ledger, files, file -> file);
    taken.values().removeIf(row -> FileAccepted.read(row).isEmpty());
    Map<Id, Settled> ends =
        Lookups.settled(
            ledger, taken.keySet(), file -> FileAccepted.of(taken.get(file)).endId(ids));
    ends.values().removeIf(end -> FileFinished.read(end).isEmpty());
    Map<Id, Span> spans = new HashMap<>();
    taken.forEach(
        (file, row) ->
            spans.put(
                file,
                new Span(
                    row.timestampNs(),
                    ends.containsKey(file) ? ends.get(file).timestampNs() : Long.MAX_VALUE)));
    return spans;
  }
}

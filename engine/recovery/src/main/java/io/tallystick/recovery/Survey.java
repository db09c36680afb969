package io.tallystick.recovery;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchFault;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.SealedBatchChecker;
import io.tallystick.batch.error.BatchError;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.options.Until;
import io.tallystick.recovery.verify.VerifyProgress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads all sources side by side, one height at a time, and verifies hashes, links and Merkle
 * roots. Sources that agree form one {@link Line}; a line forks where they differ, and where an
 * epoch began. A damaged source is read again where a line would otherwise end, so one source
 * bridges the hole in another.
 */
final class Survey {
  private final Until until;
  private final List<Reading> readings;
  private final List<Line> lines = new ArrayList<>();
  private final List<Start> starts = new ArrayList<>();
  private final List<Line> presumed = new ArrayList<>();
  private final EpochTimes times = new EpochTimes();

  /** A source's last verified batch. */
  record Tip(Line line, BatchHead head) {
    /** Whether all of the source's batches are in that line. */
    boolean isIn(Line other) {
      return other.sharedWith(line) >= head.height();
    }
  }

  private record Start(HistoryRow row, Source source) {}

  /** A line before the batches of the current height. */
  private record Open(Line line, Line.Position before) {}

  private record Verified(SourcedBatch batch, Tip tip) {}

  private static final class Reading {
    private final Source source;
    private Optional<SealedBatchSource> batches = Optional.empty();
    private Optional<Tip> tip = Optional.empty();
    private Optional<BatchFailure> damage = Optional.empty();
    private long triedHeight;

    /** That of the tip's line when the tip was its end. */
    private Optional<Line.Position> position = Optional.empty();

    Reading(Source source) {
      this.source = source;
    }

    void reach(Tip end) {
      tip = Optional.of(end);
      position = Optional.of(end.line().position());
    }
  }

  private Survey(List<? extends Source> sources, Until until) {
    this.until = until;
    this.readings = sources.stream().map(Reading::new).toList();
  }

  /**
   * @param sources the cheapest to read first
   * @param verified the batches that are not read again
   * @param unfinishedEpoch the start of this and of later epochs is the work of an interrupted
   *     recovery, and decides nothing
   */
  static Survey of(
      List<? extends Source> sources,
      Optional<VerifiedStart> verified,
      Until until,
      long unfinishedEpoch,
      VerifyProgress progress) {
    Survey survey = new Survey(sources, until);
    for (Source source : sources) {
      source.epochStarts().stream()
          .filter(row -> row.epoch() < unfinishedEpoch)
          .forEach(row -> survey.starts.add(new Start(row, source)));
    }
    long last = sources.stream().mapToLong(Source::statedHeight).max().orElse(0);
    long first = verified.map(survey::beginAfter).orElse(1L);
    List<Verified> found = survey.read(first);
    for (long height = first; !found.isEmpty(); found = survey.read(++height)) {
      progress.at("sources", height, last, found.get(0).tip().head().recordCount());
    }
    survey.addEmptyLine();
    survey.presumeEpoch(unfinishedEpoch);
    return survey;
  }

  /** Returns the first height to read. */
  private long beginAfter(VerifiedStart start) {
    Line line = Line.upTo(start.end(), start.mirror());
    lines.add(line);
    start
        .places()
        .forEach(
            (source, place) -> {
              reading(source).reach(new Tip(line, place.head()));
              reading(source).batches =
                  Optional.of(place.rest())
                      .filter(any -> place.head().height() == line.head().height());
            });
    return line.head().height() + 1;
  }

  /** A log that begins with its group can replace all segments. */
  private void addEmptyLine() {
    if (lines.isEmpty()) {
      starts.stream()
          .filter(start -> start.row().epoch() == 1)
          .findFirst()
          .ifPresent(start -> lines.add(Line.genesis(0, start.row().groupId(), start.source())));
    }
  }

  /**
   * An archive names its writer's epoch, but not where that began. If nothing else shows it, the
   * epoch is taken to begin at the archive's end, so that what it has undone does not come back.
   */
  private void presumeEpoch(long unfinishedEpoch) {
    readings.stream()
        .filter(reading -> reading.tip.isPresent() && reading.source.epoch() < unfinishedEpoch)
        .filter(reading -> starts.stream().allMatch(s -> s.row().epoch() < reading.source.epoch()))
        .max(
            Comparator.<Reading>comparingLong(reading -> reading.source.epoch())
                .thenComparingLong(reading -> height(reading.source)))
        .ifPresent(this::presumeEpoch);
  }

  private void presumeEpoch(Reading reading) {
    Tip tip = reading.tip.orElseThrow();
    long epoch = reading.source.epoch();
    boolean isContested =
        newest().stream()
            .map(Line::head)
            .filter(head -> head.groupId().equals(tip.head().groupId()))
            .anyMatch(head -> head.epoch() < epoch && !head.hash().equals(tip.head().hash()));
    if (isContested) {
      presumed.add(begin(epoch, tip.line(), reading.position.orElseThrow(), reading.source));
    }
  }

  /** Whether the line's epoch may have begun later than its witness shows. */
  boolean isPresumed(Line line) {
    return presumed.contains(line);
  }

  List<Line> lines() {
    return List.copyOf(lines);
  }

  Optional<Tip> tip(Source source) {
    return reading(source).tip;
  }

  /** The last verified height of a source; 0 if there is none. */
  long height(Source source) {
    return tip(source).map(tip -> tip.head().height()).orElse(0L);
  }

  /** A source's first damage. */
  Optional<BatchFailure> damage(Source source) {
    return reading(source).damage;
  }

  private Reading reading(Source source) {
    return readings.stream().filter(one -> one.source.equals(source)).findFirst().orElseThrow();
  }

  private List<Verified> read(long height) {
    forkEpochs(height - 1);
    List<Open> open = new ArrayList<>();
    endingAt(height - 1).forEach(line -> open.add(new Open(line, line.position())));
    List<Verified> found = new ArrayList<>();
    for (Reading reading : readings) {
      if (height == 1 || reading.batches.isPresent()) {
        take(reading, height, open, found);
      }
    }
    for (Reading reading : readings) {
      boolean mayBridge = reading.damage.isPresent() && height <= reading.source.statedHeight();
      if (mayBridge && reading.triedHeight < height && !endingAt(height - 1).isEmpty()) {
        take(reading, height, open, found);
      }
    }
    return found;
  }

  private List<Line> endingAt(long height) {
    return lines.stream().filter(line -> line.head().height() == height).toList();
  }

  /** The ended epoch keeps its own line, which a source may continue. */
  private void forkEpochs(long height) {
    for (Start start : starts) {
      if (height == 0 || start.row().restoredHeight() != height) {
        continue;
      }
      Hash hash = Hash.of(start.row().restoredHash(), 0);
      long epoch = start.row().epoch();
      List<Line> there =
          endingAt(height).stream().filter(line -> line.head().hash().equals(hash)).toList();
      if (!there.isEmpty() && there.stream().noneMatch(line -> line.head().epoch() == epoch)) {
        begin(epoch, there.get(0), there.get(0).position(), start.source());
      }
    }
  }

  private Line begin(long epoch, Line ended, Line.Position at, Source witness) {
    SealState begun = new SealState(at.end().head().inEpoch(epoch), at.end().frontier());
    Line line = ended.fork(lines.size(), new Line.Position(begun, at.allowed()), witness);
    lines.add(line);
    return line;
  }

  private void take(Reading reading, long height, List<Open> open, List<Verified> found) {
    reading.triedHeight = height;
    Source source = reading.source;
    try {
      SealedBatchSource batches = reading.batches.orElseGet(() -> source.from(height));
      reading.batches = Optional.of(batches);
      Optional<SourcedBatch> batch = batches.next();
      if (batch.isPresent()) {
        accept(reading, batch.get(), height, open, found);
      } else if (height <= source.statedHeight()) {
        String end = "the end after height " + (height - 1);
        stop(
            reading,
            height,
            new BatchFault(
                0, 0, BatchError.CUT_END.code(), "height " + source.statedHeight(), end));
      } else {
        reading.batches = Optional.empty();
      }
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      stop(
          reading,
          height,
          new BatchFault(0, 0, problem.code(), "a readable batch", problem.getMessage()));
    }
  }

  private static void stop(Reading reading, long height, BatchFault fault) {
    Source source = reading.source;
    String place = reading.batches.map(SealedBatchSource::place).orElse(source.place());
    boolean isTorn = source.mayEndTorn() && height > source.statedHeight();
    if (reading.damage.isEmpty() && !isTorn) {
      reading.damage = Optional.of(new BatchFailure(height, fault, place, 0));
    }
    reading.batches = Optional.empty();
  }

  private void accept(
      Reading reading, SourcedBatch batch, long height, List<Open> open, List<Verified> found) {
    for (Verified known : found) {
      if (areEqual(known.batch(), batch)) {
        reading.reach(known.tip());
        return;
      }
    }
    Optional<Open> continued = continuedBy(batch, open);
    VerifyPlan plan =
        continued
            .map(one -> VerifyPlan.from(one.before().end()))
            .orElseGet(VerifyPlan::fromGenesis);
    VerifyResult result = new BatchVerifier(plan, new OneBatch(batch)).verify();
    if (result.failure().isPresent() || result.state().head().height() != height) {
      BatchFault misplaced = new BatchFault(0, 0, "height", Long.toString(height), "1");
      stop(reading, height, result.failure().map(BatchFailure::fault).orElse(misplaced));
      return;
    }
    BatchHead head = result.state().head();
    times.sawBatch(head);
    Line line = lineFor(continued, head, reading.source);
    line.extend(result.state(), until.includes(head.height(), head.stampNs()), reading.source);
    Tip tip = new Tip(line, head);
    reading.reach(tip);
    found.add(new Verified(batch, tip));
  }

  /**
   * The line to which a batch links; if there is none, any, so that the verifier names the fault.
   */
  private static Optional<Open> continuedBy(SourcedBatch batch, List<Open> open) {
    if (open.size() <= 1
        || new SealedBatchChecker()
            .check(batch.bytes(), batch.offset(), batch.length())
            .isPresent()) {
      return open.stream().findFirst();
    }
    BatchHeader header = BatchHeader.decode(batch.bytes(), batch.offset());
    return open.stream()
        .filter(one -> one.before().end().head().check(header).isEmpty())
        .max(Comparator.comparingLong(one -> one.before().end().head().epoch()))
        .or(() -> open.stream().findFirst());
  }

  private Line lineFor(Optional<Open> continued, BatchHead head, Source source) {
    if (continued.isPresent() && continued.get().line().head().height() < head.height()) {
      return continued.get().line();
    }
    Line line =
        continued
            .map(one -> one.line().fork(lines.size(), one.before(), source))
            .orElseGet(() -> Line.genesis(lines.size(), head.groupId(), source));
    lines.add(line);
    return line;
  }

  private static boolean areEqual(SourcedBatch a, SourcedBatch b) {
    return Arrays.equals(
        a.bytes(),
        a.offset(),
        a.offset() + a.length(),
        b.bytes(),
        b.offset(),
        b.offset() + b.length());
  }

  private static final class OneBatch implements SealedBatchSource {
    private final SourcedBatch batch;
    private boolean isTaken;

    OneBatch(SourcedBatch batch) {
      this.batch = batch;
    }

    @Override
    public Optional<SourcedBatch> next() {
      Optional<SourcedBatch> next = isTaken ? Optional.empty() : Optional.of(batch);
      isTaken = true;
      return next;
    }

    @Override
    public String place() {
      return batch.place();
    }

    @Override
    public long placeOffset() {
      return batch.placeOffset();
    }
  }

  /** The lines among which only an operator can choose; a single one if there is no doubt. */
  List<Line> newest() {
    return lines.stream()
        .map(line -> line.head().groupId())
        .distinct()
        .flatMap(
            group -> newestOf(lines.stream().filter(line -> line.head().groupId().equals(group))))
        .toList();
  }

  /**
   * The lines of earlier epochs that went on settling after the recovery that began this line's
   * epoch. That recovery cannot have discarded them knowingly.
   */
  List<Line> outliving(Line later) {
    BatchHead end = later.head();
    List<Source> witnesses =
        readings.stream()
            .filter(reading -> reading.tip.filter(tip -> tip.isIn(later)).isPresent())
            .map(reading -> reading.source)
            .toList();
    long beganNs = times.beganNs(end, witnesses);
    return lines.stream()
        .filter(line -> line.head().groupId().equals(end.groupId()))
        .filter(line -> line.head().epoch() < end.epoch() && line.head().stampNs() > beganNs)
        .filter(line -> line.sharedWith(later) < line.head().height())
        .toList();
  }

  /** {@link #newest} among the lines that have all of a source's batches. */
  List<Line> newestWith(Source source) {
    Optional<Tip> tip = tip(source);
    List<Line> found =
        newestOf(
                lines.stream()
                    .filter(
                        line ->
                            tip.map(one -> one.isIn(line)).orElse(line.witness().equals(source))))
            .toList();
    List<Line> own = found.stream().filter(line -> line.witness().equals(source)).toList();
    return own.isEmpty() ? found : own;
  }

  private static Stream<Line> newestOf(Stream<Line> candidates) {
    List<Line> all = candidates.toList();
    long epoch = all.stream().mapToLong(line -> line.head().epoch()).max().orElse(0);
    return all.stream().filter(line -> line.head().epoch() == epoch);
  }
}

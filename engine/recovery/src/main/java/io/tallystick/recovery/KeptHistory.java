package io.tallystick.recovery;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.protocol.Restores;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.Until;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.ArchiveBatches;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The history that a recovery keeps: a line up to {@code --until}, and the entries of an ordering
 * log that continue it.
 */
final class KeptHistory {
  private final Examination found;
  private final Survey survey;
  private final Line line;
  private final SealState sealed;
  private final Optional<SurvivingLog> log;
  private final SurvivingLog.Tail tail;

  /** The batches of a line after a height. */
  private record Dropped(Line line, long afterHeight) {}

  /**
   * @throws TallystickException {@code until_out_of_range}
   */
  KeptHistory(Examination found, Line line) {
    this.found = found;
    this.survey = found.survey();
    this.line = line;
    this.sealed = line.position().allowed();
    Optional<SurvivingLog> best = Optional.empty();
    SurvivingLog.Tail bestTail = SurvivingLog.Tail.none(line.head());
    // As in an election, the log with the later last entry has all that was answered.
    Comparator<SurvivingLog.Tail> recency =
        Comparator.comparingLong(SurvivingLog.Tail::lastTerm)
            .thenComparingLong(SurvivingLog.Tail::lastNs);
    for (SurvivingLog candidate : found.logs().all()) {
      if (belongs(candidate)) {
        SurvivingLog.Tail its = tailOf(candidate, entry -> {});
        if (best.isEmpty() || recency.compare(its, bestTail) > 0) {
          best = Optional.of(candidate);
          bestTail = its;
        }
      }
    }
    this.log = best;
    this.tail = bestTail;
    requireReached();
  }

  private boolean belongs(SurvivingLog candidate) {
    return candidate.identity().id().equals(line.head().groupId())
        && candidate.identity().epoch() == line.head().epoch()
        && survey.tip(candidate.source()).map(tip -> tip.isIn(line)).orElse(true);
  }

  private SurvivingLog.Tail tailOf(SurvivingLog from, Consumer<LogEntry> kept) {
    long intactHeight = survey.damage(from.source()).isEmpty() ? survey.height(from.source()) : 0;
    return from.after(line.head(), intactHeight, found.until(), kept);
  }

  private void requireReached() {
    Until until = found.until();
    long lastHeight = line.head().height() + tail.kept() + tail.discarded();
    String end =
        "The history ends at height %d, %s, before --until "
            .formatted(lastHeight, Instant.ofEpochSecond(0, tail.lastNs()));
    String omit = ". Omit --until to keep all of it";
    if (height() == 0) {
      throw outOfRange("The sources have no batch" + (until.goesBack() ? " up to --until" : ""));
    } else if (until.height() != Long.MAX_VALUE && until.height() > lastHeight) {
      throw outOfRange(end + until.height() + omit);
    } else if (until.timeNs() != Long.MAX_VALUE && until.timeNs() > tail.lastNs()) {
      throw outOfRange(end + Instant.ofEpochSecond(0, until.timeNs()) + omit);
    }
  }

  private static TallystickException outOfRange(String message) {
    return RecoveryError.UNTIL_OUT_OF_RANGE.error(message);
  }

  Line line() {
    return line;
  }

  /** The last batch that a source has sealed. */
  BatchHead sealed() {
    return sealed.head();
  }

  SurvivingLog.Tail tail() {
    return tail;
  }

  Optional<SurvivingLog> log() {
    return log;
  }

  long height() {
    return sealed().height() + tail.kept();
  }

  long timeNs() {
    return tail.kept() > 0 ? tail.keptNs() : sealed().stampNs();
  }

  /** The newest stamp of any batch or entry that was read, kept or not. */
  long newestStampNs() {
    return survey.lines().stream()
        .mapToLong(any -> any.head().stampNs())
        .reduce(tail.lastNs(), Math::max);
  }

  /** Passes on the log's entries that follow the sealed batches. */
  void forEachEntry(Consumer<LogEntry> kept) {
    log.ifPresent(from -> tailOf(from, kept));
  }

  /** Whether a source has batches, and all of them are kept. */
  boolean contains(Source source) {
    return survey
        .tip(source)
        .filter(tip -> tip.isIn(line) && tip.head().height() <= sealed().height())
        .isPresent();
  }

  /** Whether answered transfers of a source are undone. */
  boolean discardsAny() {
    return !dropped().isEmpty() || tail.discarded() > 0;
  }

  /** Of earlier epochs, only lines that no recovery has discarded before are among them. */
  private List<Dropped> dropped() {
    List<Line> rivals = new ArrayList<>(List.of(line));
    survey.lines().stream()
        .filter(other -> !other.equals(line) && other.head().epoch() >= line.head().epoch())
        .filter(other -> other.head().groupId().equals(line.head().groupId()))
        .forEach(rivals::add);
    rivals.addAll(survey.outliving(line));
    List<Dropped> dropped = new ArrayList<>();
    for (int i = 0; i < rivals.size(); i++) {
      Line rival = rivals.get(i);
      long after =
          rivals.subList(0, i).stream()
              .mapToLong(rival::sharedWith)
              .max()
              .orElse(sealed().height());
      if (after < rival.head().height()) {
        dropped.add(new Dropped(rival, after));
      }
    }
    return dropped;
  }

  /** Replays what is undone. */
  Discards discards() {
    Discards discards = new Discards();
    dropped().forEach(part -> replay(part, discards));
    return discards;
  }

  /**
   * Replays what earlier recoveries have undone, by the epoch that followed it. Their lists may
   * have been lost with a data folder before a program stored them on the ledger.
   */
  Map<Long, Discards> earlierDiscards() {
    Map<Long, Discards> lists = new TreeMap<>();
    for (Line other : ended()) {
      if (other.head().groupId().equals(line.head().groupId())) {
        long epoch = Restores.nextEpoch(other.head().epoch());
        replay(
            new Dropped(other, other.sharedWith(line)),
            lists.computeIfAbsent(epoch, any -> new Discards()));
      }
    }
    return lists;
  }

  /** The lines of earlier epochs with batches that an earlier recovery has left out. */
  private List<Line> ended() {
    List<Line> outliving = survey.outliving(line);
    return survey.lines().stream()
        .filter(other -> !outliving.contains(other))
        .filter(other -> other.head().epoch() < line.head().epoch())
        .filter(other -> other.sharedWith(line) < other.head().height())
        .toList();
  }

  private void replay(Dropped part, Discards into) {
    BatchHead end = part.line().head();
    part.line()
        .replay(
            SealState.genesis(end.groupId(), 1),
            end.height(),
            into.after(part.afterHeight()),
            (height, records) -> found.progress().at("discarded", height, end.height(), records));
  }

  /** Whether no damage, and no entry of a log, hides a part of what is undone. */
  boolean isDiscardListComplete() {
    return tail.discarded() == 0 && cutShort().isEmpty();
  }

  /** The damaged sources that may have had more than any source can supply. */
  List<Source> cutShort() {
    long end = line.head().height() + tail.kept() + tail.discarded();
    return found.sources().all().stream()
        .filter(
            source ->
                survey
                    .damage(source)
                    .filter(damage -> damage.height() > end || source.statedHeight() > end)
                    .isPresent())
        .toList();
  }

  RecoveryReport.Kept report(long newEpoch, Discards discards) {
    return new RecoveryReport.Kept(
        height(), timeNs(), newEpoch, parts(), discards.report(isDiscardListComplete()));
  }

  /** What each source contributes, in order. */
  private List<RecoveryReport.Part> parts() {
    List<RecoveryReport.Part> parts = new ArrayList<>();
    List<Line.Stretch> stretches = line.stretches();
    long end = sealed().height();
    for (int i = 0; i < stretches.size() && stretches.get(i).first() <= end; i++) {
      long last = i + 1 < stretches.size() ? Math.min(end, stretches.get(i + 1).first() - 1) : end;
      Line.Stretch stretch = stretches.get(i);
      parts.add(new RecoveryReport.Part(stretch.source().name(), stretch.first(), last));
    }
    if (tail.kept() > 0) {
      String name = "the log of " + log.orElseThrow().source().name();
      parts.add(new RecoveryReport.Part(name, end + 1, height()));
    }
    return parts;
  }

  /** What an operator must know about batches that are not kept. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Source source : cutShort()) {
      warnings.add(
          ArchiveBatches.describe(survey.damage(source).orElseThrow())
              + ". What "
              + source.name()
              + " had after height "
              + line.head().height()
              + " is lost, and cannot be listed.");
    }
    if (tail.discarded() > 0) {
      warnings.add(
          tail.discarded() + " later batches are only in a log: they are undone, but not listed.");
    }
    for (Line other : ended()) {
      warnings.add(
          "%s has heights %d to %d of epoch %d, which an earlier recovery left out. To keep them"
                  .formatted(
                      other.witness().name(),
                      other.sharedWith(line) + 1,
                      other.head().height(),
                      other.head().epoch())
              + " instead of the later epoch, use --keep-source "
              + other.witness().name()
              + '.');
    }
    return warnings;
  }

  /** What became of the log's entries that may not have settled. */
  List<String> logNotes() {
    List<String> notes = new ArrayList<>();
    if (tail.unconfirmed() > 0) {
      notes.add(
          "The node did not know yet whether the last "
              + tail.unconfirmed()
              + " entries of its log had settled; they count as settled, even where callers got outcome_unknown.");
    }
    if (tail.replaced() > 0) {
      notes.add(
          "Entries of the log that do not continue the history, and are left out: "
              + tail.replaced()
              + ".");
    }
    return notes;
  }
}

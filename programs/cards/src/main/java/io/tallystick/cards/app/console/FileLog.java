package io.tallystick.cards.app.console;

import io.tallystick.cards.app.mailbox.ResultFiles;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Accepted files, and the rejects in their results. It keeps the {@link RecentRecords}, and reads
 * older files on request. Not thread-safe.
 */
final class FileLog {
  /** Rejects in memory. Their numbers by reason are always complete. */
  static final int REJECTS_MAX = 50_000;

  private final Ledger ledger;
  private final KeptTransfers records;
  private final ResultFiles results;

  private final Map<String, Map<String, Long>> reasons = new HashMap<>();
  private Map<String, List<Reject>> kept = Map.of();
  private List<Settled> known = List.of();
  private Map<String, AcceptedFile> files = Map.of();

  record Reject(AcceptedFile file, Rejection rejection) {}

  FileLog(Ledger ledger, Path out) {
    this.ledger = ledger;
    this.records =
        new KeptTransfers(
            ledger,
            "recent-files-1",
            Feed.ofCodes(Code.FILE_TAKEN, Code.FILE_FINISHED),
            RecentRecords::ofFiles);
    this.results = new ResultFiles(out);
  }

  void readTo(long newestNs) {
    List<Settled> now = records.between(0, newestNs);
    if (now.equals(known)) {
      return;
    }
    known = now;
    files = AcceptedFile.byName(RecentRecords.ofFiles(now));
    reasons.keySet().retainAll(files.keySet());
  }

  /** A file of any age by its name, {@code MEMBER/SEQUENCE}. */
  Optional<AcceptedFile> find(String name) {
    if (files.containsKey(name) || !name.matches("[^/]+/[1-9][0-9]{0,8}")) {
      return Optional.ofNullable(files.get(name));
    }
    String[] parts = name.split("/", -1);
    Optional<Settled> taken = ledger.find(new Ids().file(parts[0], Integer.parseInt(parts[1])));
    return withEnds(taken.stream().toList()).stream().findFirst();
  }

  /** The files of any age that were accepted from a time on and before another, newest first. */
  List<AcceptedFile> between(Instant from, Instant before) {
    if (known.isEmpty()
        || !from.isBefore(known.get(known.size() - 1).time().minus(RecentRecords.KEPT))) {
      return since(from).stream().filter(file -> file.taken().time().isBefore(before)).toList();
    }
    long toNs = before.equals(Instant.MAX) ? Long.MAX_VALUE : nanos(before) - 1;
    List<Settled> taken = new ArrayList<>();
    ledger.forEach(Query.of(Code.FILE_TAKEN).between(nanos(from), toNs), taken::add);
    return withEnds(taken);
  }

  private static long nanos(Instant time) {
    return Duration.between(Instant.EPOCH, time).toNanos();
  }

  private List<AcceptedFile> withEnds(List<Settled> taken) {
    Ids ids = new Ids();
    List<Lookup> ends =
        ledger.findAll(taken.stream().map(one -> FileAccepted.of(one).endId(ids)).toList());
    List<AcceptedFile> found = new ArrayList<>();
    for (int at = 0; at < taken.size(); at++) {
      Settled first = taken.get(at);
      found.add(new AcceptedFile(RecentRecords.fileName(first), first, ends.get(at).transfer()));
    }
    return found;
  }

  /** The recent and the unfinished ones, newest first. */
  List<AcceptedFile> all() {
    List<AcceptedFile> all = new ArrayList<>(files.values());
    Collections.reverse(all);
    return all;
  }

  /** Newest first. */
  List<AcceptedFile> since(Instant time) {
    return all().stream().takeWhile(file -> !file.taken().time().isBefore(time)).toList();
  }

  /** Numbers of rejects by code. They add up to those on the ledger. */
  Map<String, Long> reasons(List<AcceptedFile> some) {
    Map<String, Long> all = new TreeMap<>();
    for (AcceptedFile file : some) {
      if (file.rejected() > 0) {
        if (!reasons.containsKey(file.name())) {
          read(file, 0);
        }
        reasons
            .getOrDefault(
                file.name(), Map.of(CardError.RESULT_FILE_MISSING.code(), file.rejected()))
            .forEach((code, count) -> all.merge(code, count, Long::sum));
      }
    }
    return all;
  }

  /** The first {@link #REJECTS_MAX} rejects of some files. Those of the last call are kept. */
  List<Reject> rejects(List<AcceptedFile> some) {
    Map<String, List<Reject>> now = new HashMap<>();
    List<Reject> all = new ArrayList<>();
    for (AcceptedFile file : some) {
      if (file.rejected() > 0 && all.size() < REJECTS_MAX) {
        List<Reject> known = kept.getOrDefault(file.name(), List.of());
        now.put(file.name(), known.isEmpty() ? read(file, REJECTS_MAX) : known);
        all.addAll(now.get(file.name()));
      }
    }
    kept = now;
    return all.subList(0, Math.min(all.size(), REJECTS_MAX));
  }

  /** A result whose count differs from the ledger's was changed by its member, and is ignored. */
  private List<Reject> read(AcceptedFile file, int rejectsMax) {
    List<Reject> rejects = new ArrayList<>();
    Map<String, Long> codes =
        results.rejects(
            file.name(),
            one -> {
              if (rejects.size() < rejectsMax) {
                rejects.add(new Reject(file, one));
              }
            });
    if (codes.values().stream().mapToLong(Long::longValue).sum() != file.rejected()) {
      return List.of();
    }
    reasons.put(file.name(), codes);
    return rejects;
  }
}

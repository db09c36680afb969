package io.tallystick.cards.console;

import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.mailbox.ResultFiles;
import io.tallystick.cards.presentment.FinishedFile;
import io.tallystick.cards.presentment.TakenFile;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Accepted files, and the rejects in their results. It keeps the {@link RecentRecords}, and reads
 * older files on request. Not thread-safe.
 */
final class FileLog {
  /** Rejects in memory. Their numbers by reason are always complete. */
  static final int REJECTS_MAX = 50_000;

  /** The reason of rejects whose result file is not in this server's folder. */
  private static final String UNKNOWN = "result_file_missing";

  private final Ledger ledger;
  private final KeptTransfers records;
  private final ResultFiles results;
  private final Map<String, File> files = new LinkedHashMap<>();
  private final Map<String, Map<String, Long>> reasons = new HashMap<>();
  private Map<String, List<Reject>> kept = Map.of();
  private List<Settled> known = List.of();

  /**
   * An accepted file.
   *
   * @param end its last transfer; empty while it is being cleared
   */
  record File(String name, Settled taken, Optional<Settled> end) {
    String member() {
      return name.substring(0, name.indexOf('/'));
    }

    long records() {
      // file M/SEQUENCE records N sha256 DIGEST
      return Long.parseLong(taken.note().split(" ", -1)[3]);
    }

    Optional<FinishedFile> result() {
      return end.flatMap(FinishedFile::of);
    }

    long rejected() {
      return result().map(FinishedFile::rejected).orElse(0L);
    }
  }

  record Reject(File file, Rejection rejection) {}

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
    files.clear();
    for (Settled record : RecentRecords.ofFiles(now)) {
      String name = RecentRecords.fileName(record);
      if (record.code() == Code.FILE_TAKEN) {
        files.put(name, new File(name, record, Optional.empty()));
      } else {
        files.computeIfPresent(
            name, (same, file) -> new File(name, file.taken(), Optional.of(record)));
      }
    }
    reasons.keySet().retainAll(files.keySet());
  }

  /** A file of any age by its name, {@code MEMBER/SEQUENCE}. */
  Optional<File> find(String name) {
    if (files.containsKey(name) || !name.matches("[^/]+/[1-9][0-9]{0,8}")) {
      return Optional.ofNullable(files.get(name));
    }
    String[] parts = name.split("/", -1);
    Optional<Settled> taken = ledger.find(new Ids().file(parts[0], Integer.parseInt(parts[1])));
    return withEnds(taken.stream().toList()).stream().findFirst();
  }

  /** The files of any age that were accepted from a time on and before another, newest first. */
  List<File> between(Instant from, Instant before) {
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

  private List<File> withEnds(List<Settled> taken) {
    Ids ids = new Ids();
    List<Lookup> ends =
        ledger.findAll(taken.stream().map(one -> TakenFile.finishedId(one, ids)).toList());
    return IntStream.range(0, taken.size())
        .mapToObj(
            at ->
                new File(
                    RecentRecords.fileName(taken.get(at)), taken.get(at), ends.get(at).transfer()))
        .toList();
  }

  /** The recent and the unfinished ones, newest first. */
  List<File> all() {
    List<File> all = new ArrayList<>(files.values());
    Collections.reverse(all);
    return all;
  }

  /** Newest first. */
  List<File> since(Instant time) {
    return all().stream().takeWhile(file -> !file.taken().time().isBefore(time)).toList();
  }

  /** Numbers of rejects by code. They add up to those on the ledger. */
  Map<String, Long> reasons(List<File> some) {
    Map<String, Long> all = new TreeMap<>();
    for (File file : some) {
      if (file.rejected() > 0) {
        if (!reasons.containsKey(file.name())) {
          read(file, 0);
        }
        reasons
            .getOrDefault(file.name(), Map.of(UNKNOWN, file.rejected()))
            .forEach((code, count) -> all.merge(code, count, Long::sum));
      }
    }
    return all;
  }

  /** The first {@link #REJECTS_MAX} rejects of some files. Those of the last call are kept. */
  List<Reject> rejects(List<File> some) {
    Map<String, List<Reject>> now = new HashMap<>();
    List<Reject> all = new ArrayList<>();
    for (File file : some) {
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
  private List<Reject> read(File file, int rejectsMax) {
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

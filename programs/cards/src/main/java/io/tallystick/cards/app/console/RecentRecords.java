package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.event.clearing.FileEnded;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Selects the records of files and windows that pages keep in memory: those that are unfinished,
 * and those of the period before the newest record.
 */
final class RecentRecords {
  static final Duration KEPT = Duration.ofDays(45);

  private RecentRecords() {}

  /** {@code MEMBER/SEQUENCE} of a file's first or last record. */
  static String fileName(Settled record) {
    return record.code() == Code.FILE_TAKEN
        ? FileAccepted.of(record).name()
        : FileEnded.read(record).orElseThrow().name();
  }

  static List<Settled> ofFiles(List<Settled> records) {
    Set<String> unfinished = new HashSet<>();
    for (Settled record : records) {
      if (record.code() == Code.FILE_FINISHED) {
        unfinished.remove(fileName(record));
      } else if (FileAccepted.of(record).isMarkedWhenFinished()) {
        unfinished.add(fileName(record));
      }
    }
    return kept(records, RecentRecords::fileName, unfinished);
  }

  static List<Settled> ofWindows(List<Settled> records) {
    Map<String, StateChange> latest = new HashMap<>();
    Set<Integer> unfinished = new HashSet<>();
    int lastClosed = 0;
    for (Settled record : records) {
      if (record.code() == Code.MARK) {
        lastClosed = window(record);
      } else {
        StateChange change = StateChange.of(record);
        latest.put(change.window() + change.currency(), change);
      }
    }
    // Its mark gives the open window its number.
    unfinished.add(lastClosed);
    latest.values().stream()
        .filter(one -> !one.state().isLast())
        .forEach(one -> unfinished.add(one.window()));
    return kept(records, RecentRecords::window, unfinished);
  }

  static int window(Settled record) {
    return (int) record.data().data64();
  }

  /** The records of one subject stay or go together. */
  private static <K> List<Settled> kept(
      List<Settled> records, Function<Settled, K> subject, Set<K> unfinished) {
    long sinceNs =
        records.stream().mapToLong(Settled::timestampNs).max().orElse(0) - KEPT.toNanos();
    Set<K> recent =
        records.stream()
            .filter(one -> one.timestampNs() >= sinceNs)
            .map(subject)
            .collect(Collectors.toCollection(HashSet::new));
    recent.addAll(unfinished);
    return records.stream().filter(one -> recent.contains(subject.apply(one))).toList();
  }
}

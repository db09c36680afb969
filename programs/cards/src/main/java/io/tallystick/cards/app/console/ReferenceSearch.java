package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.LedgerSearches;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds messages and cleared records by RRN, network id or token. These are in notes, which the
 * ledger does not index, so each refresh of a search's page reads one step further back. The text
 * is compared here and never sent to the ledger. Not thread-safe.
 */
final class ReferenceSearch {
  /** Cardholders usually have 120 days to dispute a payment. */
  static final Duration REACH = Duration.ofDays(120);

  /** Transfers of each code in one step. Other pages wait meanwhile. */
  static final int STEP_ROWS = 10_000;

  static final int MATCHES_MAX = 500;
  private static final int SEARCHES_MAX = 16;

  /** A search that is further behind the ledger starts again, so that catching up is bounded. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  private static final List<Integer> CODES =
      Stream.concat(
              Stream.of(Code.HOLD, Code.MESSAGE), Arrays.stream(Kind.values()).map(Kind::code))
          .distinct()
          .toList();

  private final LedgerSearches ledger;
  private final int stepRows;

  /** The least recently read comes first. */
  private final Map<String, Progress> searches = new LinkedHashMap<>();

  /**
   * The result of a search, newest first.
   *
   * @param reached the time back to which it is complete; empty once it covers {@link #REACH}
   * @param isFull whether it has stopped at {@link #MATCHES_MAX}
   */
  record Found(
      List<Settled> messages, List<Settled> records, Optional<Instant> reached, boolean isFull) {
    static final Found NOTHING = new Found(List.of(), List.of(), Optional.empty(), false);
  }

  /**
   * A search between two refreshes.
   *
   * @param unreadNs the newest time that remains to be read, by code; finished codes are absent
   */
  private record Progress(List<Settled> matches, Map<Integer, Long> unreadNs, long readToNs) {
    Found found() {
      return new Found(
          matches.stream().filter(row -> !isRecord(row)).toList(),
          matches.stream().filter(ReferenceSearch::isRecord).toList(),
          unreadNs.values().stream().max(Long::compare).map(ns -> Instant.ofEpochSecond(0, ns)),
          matches.size() == MATCHES_MAX);
    }
  }

  ReferenceSearch(LedgerSearches ledger, int stepRows) {
    this.ledger = ledger;
    this.stepRows = stepRows;
  }

  /** Reads what is new, and one step of what is older. */
  Found advance(String reference, long newestNs) {
    Progress progress = resume(reference, newestNs);
    long floorNs = Math.max(0, newestNs - REACH.toNanos());
    List<Settled> matches = new ArrayList<>(progress.matches);
    Map<Integer, Long> unreadNs = new HashMap<>();
    for (int code : CODES) {
      if (newestNs > progress.readToNs) {
        ledger.forEach(
            Query.of(code).between(progress.readToNs + 1, newestNs),
            row -> Optional.of(row).filter(one -> names(one, reference)).ifPresent(matches::add));
      }
      long toNs = progress.unreadNs.getOrDefault(code, -1L);
      if (toNs >= floorNs && progress.matches.size() < MATCHES_MAX) {
        List<Settled> rows = ledger.latest(Query.of(code).between(floorNs, toNs), stepRows);
        rows.stream().filter(row -> names(row, reference)).forEach(matches::add);
        if (rows.size() == stepRows) {
          unreadNs.put(code, rows.get(stepRows - 1).timestampNs() - 1);
        }
      }
    }
    matches.sort(Comparator.comparingLong(Settled::timestampNs).reversed());
    Progress next = new Progress(matches.stream().limit(MATCHES_MAX).toList(), unreadNs, newestNs);
    remember(reference, next);
    return next.found();
  }

  private Progress resume(String reference, long newestNs) {
    Progress known = searches.get(reference);
    if (known != null
        && newestNs >= known.readToNs
        && newestNs - known.readToNs <= PAUSE_MAX.toNanos()) {
      return known;
    }
    Map<Integer, Long> unreadNs = new HashMap<>();
    CODES.forEach(code -> unreadNs.put(code, newestNs));
    return new Progress(List.of(), unreadNs, newestNs);
  }

  private void remember(String reference, Progress progress) {
    searches.remove(reference);
    searches.put(reference, progress);
    if (searches.size() > SEARCHES_MAX) {
      searches.remove(searches.keySet().iterator().next());
    }
  }

  private static boolean isRecord(Settled row) {
    return Kind.ofCode(row.code()).isPresent();
  }

  private static boolean names(Settled row, String reference) {
    if (isRecord(row)) {
      return Stream.of(Field.RRN, Field.NETWORK_ID, Field.CARD)
          .anyMatch(
              field ->
                  RecordCleared.of(row).line().field(field).strip().equalsIgnoreCase(reference));
    }
    Optional<RouteStep> step = RouteStep.read(row);
    if (step.isPresent() && step.get().change() instanceof Change.Received received) {
      RouteKey key = step.get().key();
      return Stream.of(
              received.message().origin().rrn().strip(),
              key.token(),
              Long.toString(key.networkId()))
          .anyMatch(reference::equalsIgnoreCase);
    }
    return MessageAnswered.read(row).stream()
        .flatMap(note -> Stream.of(note.rrn(), note.token(), Long.toString(row.data().data64())))
        .anyMatch(reference::equalsIgnoreCase);
  }
}

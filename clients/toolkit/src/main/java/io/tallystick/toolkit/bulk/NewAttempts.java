package io.tallystick.toolkit.bulk;

import io.tallystick.client.KnownIds;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds out what happened to transfers whose ids were used up for lack of funds, and resends them
 * if requested. Posts and voids of such a hold are resent with it and refer to its new id. The id
 * of each attempt is derived from the original id, so each attempt settles at most once, even if
 * another sender repeats it.
 */
final class NewAttempts {
  /** Maximum number of attempts of one transfer that are looked up. */
  private static final int ATTEMPTS_MAX = 1_000;

  private static final String NONE = "";
  private static final Set<String> LACK_OF_FUNDS =
      Set.of(TransferResult.EXCEEDS_CREDITS.wireName(), TransferResult.EXCEEDS_DEBITS.wireName());
  private static final String NO_HOLD = TransferResult.PENDING_TRANSFER_NOT_FOUND.wireName();

  private final KnownIds known;
  private final Function<List<Transfer>, List<RowResult>> send;
  private final boolean wanted;

  /**
   * @param wanted whether to resend transfers; otherwise only earlier attempts are looked up
   */
  NewAttempts(KnownIds known, Function<List<Transfer>, List<RowResult>> send, boolean wanted) {
    this.known = known;
    this.send = send;
    this.wanted = wanted;
  }

  /**
   * Results of a list's rows after new attempts.
   *
   * @param sentAs collects the ids under which rows were resent, by row
   */
  List<RowResult> judge(
      PendingRows<Transfer> list, List<RowResult> results, Map<Integer, String> sentAs) {
    Map<Integer, String> refusals = refusals(list.rows(), results);
    if (refusals.isEmpty()) {
      return results;
    }
    Map<Integer, String> newIds = new HashMap<>();
    findAttempts(list.rows(), rowsOf(refusals, LACK_OF_FUNDS::contains), newIds);
    Map<Id, String> holds = new HashMap<>();
    newIds.forEach((row, id) -> holds.put(number(list.rows().get(row).id()), id));
    List<Integer> orphans = rowsOf(refusals, NO_HOLD::equals);
    findHolds(list.rows(), orphans, holds);
    orphans.removeIf(row -> !holds.containsKey(number(list.rows().get(row).pendingId())));
    findAttempts(list.rows(), orphans, newIds);
    return sendAgain(list, results, refusals.keySet(), new Renamed(newIds, holds), sentAs);
  }

  /**
   * New ids for a list.
   *
   * @param own ids of its rows
   * @param holds ids of holds, by the number of their first id
   */
  private record Renamed(Map<Integer, String> own, Map<Id, String> holds) {
    Transfer of(Transfer transfer, int row) {
      String id = own.get(row);
      String hold = holds.get(number(transfer.pendingId()));
      return transfer.toBuilder(id == null ? transfer.id() : TransferId.named(id))
          .pendingId(hold == null ? transfer.pendingId() : TransferId.named(hold))
          .build();
    }
  }

  /** Rows whose ids are used up, with the reason. */
  private Map<Integer, String> refusals(List<Transfer> rows, List<RowResult> results) {
    Map<Integer, String> refusals = new TreeMap<>();
    List<Integer> before = new ArrayList<>();
    for (int row = 0; row < results.size(); row++) {
      String result = results.get(row).result();
      if (result.equals(RowResult.ID_ALREADY_FAILED)) {
        before.add(row);
      } else if (result.equals(NO_HOLD)) {
        refusals.put(row, result);
      }
    }
    List<String> first = known.firstResults(idsOf(rows, before));
    for (int i = 0; i < before.size(); i++) {
      refusals.put(before.get(i), first.get(i));
    }
    return refusals;
  }

  private static List<Integer> rowsOf(Map<Integer, String> refusals, Predicate<String> why) {
    List<Integer> rows = new ArrayList<>();
    refusals.forEach(
        (row, reason) -> {
          if (why.test(reason)) {
            rows.add(row);
          }
        });
    return rows;
  }

  private static List<String> idsOf(List<Transfer> rows, List<Integer> some) {
    return some.stream().map(row -> rows.get(row).id().text()).toList();
  }

  private void findAttempts(List<Transfer> rows, List<Integer> some, Map<Integer, String> newIds) {
    List<String> attempts = attempts(idsOf(rows, some), wanted);
    for (int i = 0; i < some.size(); i++) {
      if (!attempts.get(i).equals(NONE)) {
        newIds.put(some.get(i), attempts.get(i));
      }
    }
  }

  /** Finds holds that were resent under a new id by an earlier list or import. */
  private void findHolds(List<Transfer> rows, List<Integer> orphans, Map<Id, String> holds) {
    List<String> others =
        orphans.stream()
            .map(row -> rows.get(row).pendingId())
            .filter(id -> !holds.containsKey(number(id)))
            .map(TransferId::text)
            .distinct()
            .toList();
    List<String> reasons = known.firstResults(others);
    List<String> unpaid = new ArrayList<>();
    for (int i = 0; i < others.size(); i++) {
      if (LACK_OF_FUNDS.contains(reasons.get(i))) {
        unpaid.add(others.get(i));
      }
    }
    List<String> attempts = attempts(unpaid, false);
    for (int i = 0; i < unpaid.size(); i++) {
      if (!attempts.get(i).equals(NONE)) {
        holds.put(number(TransferId.of(unpaid.get(i))), attempts.get(i));
      }
    }
  }

  /** For each id, the id of the attempt that settled, or of the next attempt if requested. */
  private List<String> attempts(List<String> ids, boolean orNext) {
    List<String> found = new ArrayList<>(Collections.nCopies(ids.size(), NONE));
    List<Integer> open = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      open.add(i);
    }
    for (int attempt = 2; !open.isEmpty() && attempt <= ATTEMPTS_MAX; attempt++) {
      List<String> next = new ArrayList<>();
      for (int i : open) {
        next.add(idOf(ids.get(i), attempt));
      }
      List<String> results = known.results(next);
      List<Integer> failedToo = new ArrayList<>();
      for (int i = 0; i < next.size(); i++) {
        if (results.get(i).equals(RowResult.ID_ALREADY_FAILED)) {
          failedToo.add(open.get(i));
        } else if (orNext || results.get(i).startsWith(RowResult.EXISTS)) {
          found.set(open.get(i), next.get(i));
        }
      }
      open = failedToo;
    }
    return found;
  }

  /** Resends each chain in which every used-up id has a replacement. */
  private List<RowResult> sendAgain(
      PendingRows<Transfer> list,
      List<RowResult> results,
      Set<Integer> used,
      Renamed renamed,
      Map<Integer, String> sentAs) {
    List<RowResult> judged = new ArrayList<>(results);
    PendingRows<Transfer> again = new PendingRows<>(Transfer::textBytes);
    List<Integer> places = new ArrayList<>();
    for (int start = 0; start < list.size(); start = list.endOfChain(start) + 1) {
      List<Integer> chain = IntStream.rangeClosed(start, list.endOfChain(start)).boxed().toList();
      List<Integer> spent = chain.stream().filter(used::contains).toList();
      if (spent.isEmpty() || !renamed.own().keySet().containsAll(spent)) {
        continue;
      }
      List<Transfer> rows =
          chain.stream().map(row -> renamed.of(list.rows().get(row), row)).toList();
      if (!again.hasRoomFor(rows)) {
        send(again, places, judged);
      }
      for (int i = 0; i < rows.size(); i++) {
        again.add(rows.get(i), list.source(chain.get(i)));
      }
      places.addAll(chain);
      spent.forEach(row -> sentAs.put(row, renamed.own().get(row)));
    }
    send(again, places, judged);
    return judged;
  }

  private void send(PendingRows<Transfer> again, List<Integer> places, List<RowResult> judged) {
    if (again.isEmpty()) {
      return;
    }
    List<RowResult> answer = send.apply(again.rows());
    for (int i = 0; i < answer.size(); i++) {
      judged.set(places.get(i), answer.get(i));
    }
    again.clear();
    places.clear();
  }

  private static Id number(TransferId id) {
    return Id.parse(id.text(), Id.OPERATOR);
  }

  /**
   * The id of an attempt; the first attempt has the transfer's own id. All spellings of an id yield
   * the same result.
   */
  static String idOf(String id, int attempt) {
    String own = Id.isName(id) ? Id.composed(id) : Id.parse(id, Id.OPERATOR).toDecimal();
    String next = "retry:" + attempt + ":" + own;
    return Id.isName(next) ? next : "retry:" + attempt + ":" + Id.parse(own, Id.OPERATOR).toHex();
  }
}

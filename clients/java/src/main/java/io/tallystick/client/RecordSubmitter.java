package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/** Sends lists as records if possible, which is cheapest for both sides; otherwise as JSON. */
final class RecordSubmitter {

  private final ApiClient api;
  private final Retries retries;
  private final Submitter json;
  private final Scope scope;
  private final Map<String, Integer> ledgers = new ConcurrentHashMap<>();
  private volatile TransferBytes bytes;

  RecordSubmitter(ApiClient api, Retries retries, Submitter json, Scope scope) {
    this.api = api;
    this.retries = retries;
    this.json = json;
    this.scope = scope;
  }

  List<RowResult> submit(List<Transfer> rows) {
    return submit(rows, BinaryResults.ACCEPT);
  }

  /** The results have timestamps, and the amounts that the ledger determined. */
  List<RowResult> submitDetailed(List<Transfer> rows) {
    List<RowResult> results = submit(rows, DetailedResults.ACCEPT);
    BulkReads reads = new BulkReads(api, retries, ListedIds.AS_SENT);
    return Outcomes.afterSubmission(() -> MissingDetails.add(rows, results, reads));
  }

  private List<RowResult> submit(List<Transfer> rows, String accept) {
    List<RowResult> results = send(rows, accept);
    RepeatedChains<Transfer> chains = json.chains(queried -> send(withoutNotes(queried), accept));
    return Outcomes.afterSubmission(() -> chains.told(rows, results));
  }

  /**
   * Queries repeat a chain's last row, so its note could exceed the size of a list. The ledger does
   * not compare notes.
   */
  private static List<Transfer> withoutNotes(List<Transfer> rows) {
    return rows.stream().map(row -> row.toBuilder().note("").build()).toList();
  }

  private List<RowResult> send(List<Transfer> rows, String accept) {
    if (rows.isEmpty()) {
      return List.of();
    }
    Submitter.checkRows(rows.size());
    Optional<RecordsBody> records = bytes(rows).flatMap(known -> known.of(rows));
    return records.isEmpty() ? json.send(rows).rows() : send(rows, records.get(), accept);
  }

  /** The writer of records; empty if the caller's scope is unknown. */
  private Optional<TransferBytes> bytes(List<Transfer> rows) {
    if (bytes == null) {
      scope.of(rows).ifPresent(known -> bytes = new TransferBytes(known, this::ledger));
    }
    return Optional.ofNullable(bytes);
  }

  private List<RowResult> send(List<Transfer> rows, RecordsBody records, String accept) {
    Delivery<List<RowResult>> results;
    try {
      results = retries.deliver(() -> records.send(api, accept));
    } catch (TallystickException problem) {
      if (problem.is(ClientError.WAITS_FOR_APPROVALS)) {
        return Outcomes.afterSubmission(() -> json.send(rows).rows());
      }
      throw problem;
    }
    return LateCopies.ofTransfers(results.response(), results.followsLoss());
  }

  /** Ledger numbers never change, so each is read only once. */
  private OptionalInt ledger(String codeOrNumber) {
    if (codeOrNumber.charAt(0) <= '9') {
      return OptionalInt.of(Integer.parseUnsignedInt(codeOrNumber));
    }
    Integer known = ledgers.get(codeOrNumber);
    if (known == null) {
      LedgerInfo.all(api).forEach(ledger -> ledgers.put(ledger.code(), ledger.number()));
      known = ledgers.get(codeOrNumber);
    }
    return known == null ? OptionalInt.empty() : OptionalInt.of(known);
  }
}

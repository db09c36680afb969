package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/** Sends lists as records if possible, which is cheapest for both sides; otherwise as JSON. */
final class RecordSubmitter {
  private static final RowResult CREATED = RowResult.of(RowResult.CREATED);

  private final ApiClient api;
  private final Retries retries;
  private final Submitter json;
  private final Scope scope;
  private final RepeatedChains<Transfer> chains;
  private final Map<String, Integer> ledgers = new ConcurrentHashMap<>();
  private volatile TransferBytes bytes;

  RecordSubmitter(ApiClient api, Retries retries, Submitter json, Scope scope) {
    this.api = api;
    this.retries = retries;
    this.json = json;
    this.scope = scope;
    this.chains = new RepeatedChains<>(json.transferRows(this::send));
  }

  List<RowResult> submit(List<Transfer> rows) {
    List<RowResult> results = send(rows);
    return Outcomes.afterSubmission(() -> chains.told(rows, results));
  }

  /** The ledger's results for a list, with the time of each row. */
  List<RowResult> submitTimed(List<Transfer> rows) {
    List<RowResult> results = send(rows);
    int created = results.indexOf(CREATED);
    if (created < 0) {
      return results;
    }
    // Rows of one list have consecutive timestamps, a nanosecond apart.
    String path = "/v1/transfers/" + ApiClient.encode(rows.get(created).id().text());
    long first = Outcomes.afterSubmission(() -> Json.number(api.get(path), "timestamp")) - created;
    List<RowResult> timed = new ArrayList<>(rows.size());
    for (int row = 0; row < rows.size(); row++) {
      RowResult result = results.get(row);
      timed.add(result.equals(CREATED) ? created(first + row) : result);
    }
    return timed;
  }

  private static RowResult created(long timestampNs) {
    return new RowResult(RowResult.CREATED, timestampNs, Transfer.NO_AMOUNT, "");
  }

  private List<RowResult> send(List<Transfer> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    Submitter.checkRows(rows.size());
    Optional<RecordsBody> records = bytes(rows).flatMap(known -> known.of(rows));
    return records.isEmpty() ? json.send(rows).rows() : send(rows, records.get());
  }

  /** The writer of records; empty if the caller's scope is unknown. */
  private Optional<TransferBytes> bytes(List<Transfer> rows) {
    if (bytes == null) {
      scope.of(rows).ifPresent(known -> bytes = new TransferBytes(known, this::ledger));
    }
    return Optional.ofNullable(bytes);
  }

  private List<RowResult> send(List<Transfer> rows, RecordsBody records) {
    Delivery<BinaryResults> others;
    try {
      others = retries.deliver(() -> records.send(api));
    } catch (TallystickException problem) {
      if (problem.code().equals(ApiClient.WAITS)) {
        return Outcomes.afterSubmission(() -> json.send(rows).rows());
      }
      throw problem;
    }
    return Outcomes.afterSubmission(
        () ->
            LateCopies.ofTransfers(results(rows.size(), others.response()), others.followsLoss()));
  }

  private static List<RowResult> results(int rows, BinaryResults others) {
    List<RowResult> results = new ArrayList<>(Collections.nCopies(rows, CREATED));
    for (int i = 0; i < others.count(); i++) {
      results.set(
          others.row(i),
          new RowResult(
              TransferResult.of(others.result(i)).wireName(),
              others.timestamp(i),
              Transfer.NO_AMOUNT,
              ""));
    }
    return results;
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

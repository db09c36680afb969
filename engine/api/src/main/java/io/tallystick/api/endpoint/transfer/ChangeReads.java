package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.encode.RecordJson;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.SealedRecord;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /v1/changes}: settled transfers and expiries after a cursor, in settlement order.
 * Reads are linearizable, so a node that is cut off fails instead of reporting that nothing has
 * happened.
 */
public final class ChangeReads {
  private static final String AFTER = "after";
  private static final String NOW = "now";

  /** Records that one request examines, of any type and owner. */
  private static final int RECORDS_DEFAULT = 1_000;

  private static final int RECORDS_MAX = 10_000;

  private final ReadContext context;

  public ChangeReads(ReadContext context) {
    this.context = context;
  }

  public CompletionStage<Answer> changes(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Parameters p = request.parameters(AFTER, "limit");
    int limit = p.limit(RECORDS_DEFAULT, RECORDS_MAX);
    if (NOW.equals(p.text(AFTER))) {
      return now(request);
    }
    Optional<ChangeCursor> after = ChangeCursor.parse(AFTER, p.text(AFTER));
    return context.answer(
        request,
        Consistency.LINEARIZABLE,
        queries ->
            after
                .map(seen -> after(seen, limit, queries))
                .orElseGet(() -> queries.recordsFrom(0, limit)),
        records ->
            json -> {
              RecordJson recordJson = context.recordJson(request);
              json.writeStartObject();
              json.writeArrayFieldStart("changes");
              for (SealedRecord record : records) {
                if (movesMoney(record.row()) && visibility.of(record.row())) {
                  recordJson.writeChange(json, ChangeCursor.of(record).toString(), record.row());
                }
              }
              json.writeEndArray();
              json.writeStringField("cursor", next(after, records));
              json.writeBooleanField("more", records.size() == limit);
              json.writeEndObject();
            });
  }

  /** An empty page whose cursor follows everything that was acknowledged before the request. */
  private CompletionStage<Answer> now(ApiRequest request) {
    return context.answer(
        request,
        Consistency.LINEARIZABLE,
        queries -> queries.recordsFrom(Math.max(0, queries.status().records() - 1), 1),
        newest ->
            json -> {
              json.writeStartObject();
              json.writeArrayFieldStart("changes");
              json.writeEndArray();
              json.writeStringField("cursor", next(Optional.empty(), newest));
              json.writeBooleanField("more", false);
              json.writeEndObject();
            });
  }

  private static boolean movesMoney(TransferRow row) {
    int type = StoredRecord.type(row.record(), 0);
    return type == RecordType.TRANSFER_CREATED || type == RecordType.PENDING_EXPIRED;
  }

  private static String next(Optional<ChangeCursor> after, List<SealedRecord> records) {
    return records.isEmpty()
        ? after.map(ChangeCursor::toString).orElse(ChangeCursor.START)
        : ChangeCursor.of(records.get(records.size() - 1)).toString();
  }

  /** Reads the cursor's own record too, to check that this history contains it. */
  private static CompletionStage<List<SealedRecord>> after(
      ChangeCursor seen, int limit, Queries queries) {
    return queries
        .recordsFrom(seen.number(), limit + 1)
        .thenCompose(
            records ->
                !records.isEmpty() && ChangeCursor.of(records.get(0)).equals(seen)
                    ? CompletableFuture.completedStage(records.subList(1, records.size()))
                    : queries
                        .recordsFrom(0, 1)
                        .thenCompose(first -> CompletableFuture.failedStage(refusal(seen, first))));
  }

  private static TallystickException refusal(ChangeCursor seen, List<SealedRecord> first) {
    if (first.isEmpty() || !ChangeCursor.of(first.get(0)).group().equals(seen.group())) {
      return conflict(
          ApiError.CURSOR_OF_OTHER_LEDGER,
          seen,
          "This cursor comes from another ledger. Check the server's address; to read this ledger,"
              + " begin after the cursor start.");
    }
    return conflict(
        ClusterError.HISTORY_DIFFERS,
        seen,
        "This ledger does not contain the change of this cursor: a restore or rebuild has discarded"
            + " it. Undo the changes above the height that the restore reported, and continue after"
            + " the cursor of the last remaining one; or read everything again, after the cursor start.");
  }

  private static TallystickException conflict(ErrorCode code, ChangeCursor seen, String message) {
    return code.field(AFTER, seen.toString(), message);
  }
}

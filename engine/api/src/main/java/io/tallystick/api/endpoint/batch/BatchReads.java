package io.tallystick.api.endpoint.batch;

import io.tallystick.api.encode.BatchJson;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.base.CommonError;
import io.tallystick.protocol.member.Roles;
import java.util.concurrent.CompletionStage;

/** The GET endpoints for batches. */
public final class BatchReads {
  /** Maximum number of records in a batch: its events, and the expiries before them. */
  private static final int BATCH_RECORDS_MAX = 2 * io.tallystick.settlement.Body.ROWS_MAX;

  /** Where an answer with many batches ends. */
  private static final int SEALED_BYTES_MAX = 4 << 20;

  private static final int SEALED_MAX = 10_000;

  private final ReadContext context;

  public BatchReads(ReadContext context) {
    this.context = context;
  }

  /** {@code GET /v1/batches}: headers as JSON, or whole batches. */
  public CompletionStage<Answer> batches(ApiRequest request) {
    ReadContext.visibility(request);
    Parameters p = request.parameters("after", "limit");
    String after = p.text("after");
    EventId seen =
        after == null
            ? EventId.BEGINNING
            : EventId.parse(after, ApiError.PARAMETER_MALFORMED, "after");
    if (SealedBytes.areWanted(request, SealedBytes.MANY)) {
      request.require(Roles.AUDITOR);
      int most = p.limit(SEALED_MAX, SEALED_MAX);
      return context.batchBytes(
          request,
          SealedBytes.MANY,
          queries ->
              new SeenHistory(queries)
                  .heightAfter(seen, "after")
                  .thenCompose(height -> queries.sealedBatches(height, most, SEALED_BYTES_MAX)));
    }
    int limit = context.limit(p);
    return context.batchAnswer(
        request,
        queries ->
            new SeenHistory(queries)
                .heightAfter(seen, "after")
                .thenCompose(height -> queries.batches(height, limit)),
        rows -> json -> BatchJson.writeAll(json, rows, seen.height()));
  }

  /** {@code GET /v1/batches/{height}}: the header as JSON, or the whole batch in binary form. */
  public CompletionStage<Answer> batch(ApiRequest request) {
    ReadContext.visibility(request);
    long height = pathHeight(request);
    request.parameters();
    if (SealedBytes.areWanted(request, SealedBytes.TYPE)) {
      request.require(Roles.AUDITOR);
      return context.batchBytes(
          request,
          SealedBytes.TYPE,
          queries ->
              queries
                  .sealedBatch(height)
                  .thenApply(
                      found ->
                          ReadContext.orNotFound(found, CommonError.BATCH_NOT_FOUND, request)));
    }
    return context.batchAnswer(
        request,
        queries -> queries.batch(height),
        found -> {
          var row = ReadContext.orNotFound(found, CommonError.BATCH_NOT_FOUND, request);
          return json -> BatchJson.write(json, row);
        });
  }

  /** {@code GET /v1/batches/{height}/records}. */
  public CompletionStage<Answer> batchRecords(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    long height = pathHeight(request);
    int limit = request.parameters("limit").limit(BATCH_RECORDS_MAX, BATCH_RECORDS_MAX);
    return context.batchAnswer(
        request,
        queries ->
            queries
                .batch(height)
                .thenCompose(
                    found -> {
                      ReadContext.orNotFound(found, CommonError.BATCH_NOT_FOUND, request);
                      return queries.batchRecords(height, limit);
                    }),
        rows ->
            json ->
                context.recordJson(request).writeRecords(json, height, visibility.records(rows)));
  }

  private static long pathHeight(ApiRequest request) {
    String text = request.pathValue(0);
    boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!digits || text.length() > 18) {
      throw ApiError.HEIGHT_MALFORMED.field("height", text, "the height of a batch");
    }
    return Long.parseLong(text);
  }
}

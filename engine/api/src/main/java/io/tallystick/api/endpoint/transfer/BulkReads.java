package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.decode.IdsBody;
import io.tallystick.api.encode.AccountJson;
import io.tallystick.api.encode.RecordJson;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Response;
import io.tallystick.ledger.HoldFilter;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Queries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Reads of many transfers or accounts, named in the body of a POST. They show what the single reads
 * show: a hidden account or transfer appears not to exist.
 */
public final class BulkReads {
  /** As many as one request can write. */
  private static final int IDS_MAX = LedgerLimits.EVENTS_MAX;

  /** Transfers after which a response of histories takes no further account. */
  private static final int HISTORY_ROWS_MAX = 2 * IDS_MAX;

  private static final int HISTORY_ROWS_DEFAULT = 10;
  private static final String FROM = "from";
  private static final String LIMIT = "limit";
  private static final String CURSOR = "cursor";

  private final ReadContext context;

  private interface Query<T> {
    CompletionStage<T> run(Queries queries, IdsBody body, Visibility visibility);
  }

  public BulkReads(ReadContext context) {
    this.context = context;
  }

  /** {@code POST /v1/transfers/lookup}. */
  public CompletionStage<Answer> transfers(ApiRequest request) {
    return answer(
        request,
        (queries, body, visibility) -> SingleTransfer.readAll(queries, body.ids(), visibility),
        (body, found) -> {
          RecordJson records = context.recordJson(request);
          return results(
              body,
              found,
              (json, one) -> {
                json.writeFieldName("transfer");
                one.write(json, records);
              });
        });
  }

  /** {@code POST /v1/accounts/lookup}. */
  public CompletionStage<Answer> accounts(ApiRequest request) {
    return answer(
        request,
        (queries, body, visibility) ->
            queries
                .accountsById(body.ids())
                .thenApply(all -> all.stream().map(visibility::account).toList()),
        (body, found) -> {
          AccountJson accounts = context.accountJson(request);
          return results(
              body,
              found,
              (json, account) -> {
                json.writeFieldName("account");
                accounts.write(json, account);
              });
        });
  }

  /** {@code POST /v1/accounts/transfers}. */
  public CompletionStage<Answer> latestTransfers(ApiRequest request) {
    return answer(
        request,
        (queries, body, visibility) ->
            queries.latestTransfers(body.ids(), visibility::of, history(body), HISTORY_ROWS_MAX),
        (body, found) -> results(body, found, context.recordJson(request)::writePageFields),
        FROM,
        LIMIT);
  }

  private HistoryFilter history(IdsBody body) {
    ApiSettings.Limits limits = context.edge().settings().limits();
    int limit = body.limit(HISTORY_ROWS_DEFAULT, limits.pageRowsMax());
    return new HistoryFilter(body.time(FROM).orElse(0L), Long.MAX_VALUE, true, true, null, limit);
  }

  /** {@code POST /v1/accounts/holds}. */
  public CompletionStage<Answer> holds(ApiRequest request) {
    return answer(
        request,
        (queries, body, visibility) ->
            queries.holds(
                new HoldFilter(
                    false,
                    visibility.party(),
                    null,
                    body.ids(),
                    body.options().get(CURSOR),
                    body.limit(IDS_MAX, IDS_MAX))),
        (body, page) -> json -> context.recordJson(request).writeOpenHolds(json, "holds", page),
        CURSOR,
        LIMIT);
  }

  /** Decodes and encodes aside: megabytes would stall the other connections of this thread. */
  private <T> CompletionStage<Answer> answer(
      ApiRequest request,
      Query<T> query,
      BiFunction<IdsBody, T, Json.Document> document,
      String... optional) {
    Executor aside = context.edge().edge().aside();
    return context
        .jsonBody(request)
        .thenComposeAsync(
            bytes -> {
              Visibility visibility = ReadContext.visibility(request);
              IdsBody body = IdsBody.read(bytes, request.submitter().scope(), IDS_MAX, optional);
              return context.answer(
                  request,
                  Consistency.LINEARIZABLE,
                  queries -> query.run(queries, body, visibility),
                  found -> document.apply(body, found));
            },
            aside)
        .thenApplyAsync(
            answer -> {
              Response encoded = answer.toResponse();
              return () -> encoded;
            },
            aside);
  }

  /** One result for each id that was read, in order; that of a missing one has only the id. */
  private static <T> Json.Document results(
      IdsBody body, List<Optional<T>> found, Json.Writer<T> fields) {
    return json -> {
      json.writeStartObject();
      json.writeArrayFieldStart("results");
      for (int at = 0; at < found.size(); at++) {
        json.writeStartObject();
        json.writeStringField("id", body.texts().get(at));
        if (found.get(at).isPresent()) {
          fields.write(json, found.get(at).get());
        }
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    };
  }
}

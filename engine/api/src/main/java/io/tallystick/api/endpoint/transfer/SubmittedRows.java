package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.decode.RowDecoder;
import io.tallystick.api.encode.RecordJson;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.LedgerCodes;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.protocol.member.Roles;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Requests about transfers that were sent earlier. They repeat the rows: an id alone would name
 * neither the account at which a request waits, nor the transfer to compare with.
 */
public final class SubmittedRows {
  private final ReadContext context;
  private final RowStates states;

  public SubmittedRows(ReadContext context) {
    this.context = context;
    this.states = new RowStates(context);
  }

  /** {@code POST /v1/transfers/state}. */
  public CompletionStage<Answer> state(ApiRequest request) {
    return answer(request, states::read);
  }

  /** {@code POST /v1/transfers/abandon}. */
  public CompletionStage<Answer> abandon(ApiRequest request) {
    return answer(request, states::abandon);
  }

  private CompletionStage<Answer> answer(ApiRequest request, RowStates.Action action) {
    return context
        .jsonBody(request)
        .thenCompose(body -> decode(request, body))
        .thenCompose(
            rows ->
                action
                    .run(
                        request,
                        rows.toBody(false, request.submitter()),
                        Set.copyOf(rows.internalIdRows()))
                    .thenApply(found -> Answers.json(document(request, rows, found))));
  }

  private CompletionStage<DecodedRows> decode(ApiRequest request, byte[] body) {
    request.require(Roles.SUBMIT);
    EdgeContext edge = context.edge();
    DecodedRows rows =
        RowDecoder.transfers(body, request.submitter().scope(), edge.lookups()::knownLedger);
    return context.within(request, new LedgerCodes(edge.lookups()).resolve(rows));
  }

  private Json.Document document(ApiRequest request, DecodedRows rows, List<RowState> found) {
    RecordJson records = context.recordJson(request);
    Visibility visibility = new Visibility(request.submitter());
    return json -> {
      if (!rows.single()) {
        json.writeStartArray();
      }
      for (int row = 0; row < rows.rows(); row++) {
        json.writeStartObject();
        json.writeStringField("id", rows.ids().get(row));
        found.get(row).write(json, records, visibility);
        json.writeEndObject();
      }
      if (!rows.single()) {
        json.writeEndArray();
      }
    };
  }
}

package io.tallystick.api.endpoint;

import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.ledger.EscrowFilter;
import io.tallystick.protocol.Id;
import java.util.concurrent.CompletionStage;

/** {@code GET /v1/escrows}: the open escrows of which the sender is payer, payee or agent. */
public final class EscrowReads {
  private final ReadContext context;

  public EscrowReads(ReadContext context) {
    this.context = context;
  }

  public CompletionStage<Answer> open(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Integer party = visibility.all() ? null : visibility.submitter().owner();
    Parameters p =
        request.parameters("ledger", "account", "cursor", "limit", QueryAnswers.CONSISTENCY);
    String named = p.text("account");
    Id account = named == null ? null : Id.parse(named, request.submitter().scope());
    int limit = context.limit(p);
    return context
        .asked()
        .answer(
            request,
            QueryAnswers.consistency(p),
            queries ->
                new LedgerCodes(queries)
                    .parameter(p)
                    .thenCompose(
                        ledger ->
                            queries.escrows(
                                new EscrowFilter(party, ledger, account, p.text("cursor"), limit))),
            page -> json -> context.recordJson(request).writeEscrows(json, page));
  }
}

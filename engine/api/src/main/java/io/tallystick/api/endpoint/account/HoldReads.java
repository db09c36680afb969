package io.tallystick.api.endpoint.account;

import io.tallystick.api.endpoint.LedgerCodes;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.ledger.HoldFilter;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /v1/holds} and {@code /v1/escrows}: those of which the sender is payer, payee or
 * agent.
 */
public final class HoldReads {
  private final ReadContext context;

  public HoldReads(ReadContext context) {
    this.context = context;
  }

  public CompletionStage<Answer> holds(ApiRequest request) {
    return open(request, false, "holds");
  }

  public CompletionStage<Answer> escrows(ApiRequest request) {
    return open(request, true, "escrows");
  }

  private CompletionStage<Answer> open(ApiRequest request, boolean escrowsOnly, String list) {
    Integer party = ReadContext.visibility(request).party();
    Parameters p =
        request.parameters("ledger", "account", "cursor", "limit", ReadContext.CONSISTENCY);
    String named = p.text("account");
    List<Id> accounts =
        named == null ? null : List.of(Id.parse(named, request.submitter().scope()));
    int limit = context.limit(p);
    return context.answer(
        request,
        ReadContext.consistency(p),
        queries ->
            new LedgerCodes(queries)
                .parameter(p)
                .thenCompose(
                    ledger ->
                        queries.holds(
                            new HoldFilter(
                                escrowsOnly, party, ledger, accounts, p.text("cursor"), limit))),
        page -> json -> context.recordJson(request).writeOpenHolds(json, list, page));
  }
}

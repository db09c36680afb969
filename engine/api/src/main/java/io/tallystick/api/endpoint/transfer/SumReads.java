package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.SumFilter;
import io.tallystick.settlement.SumGrouping;
import io.tallystick.settlement.TransferFilter;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code GET /v1/sums}: count and sum of the posted transfers that the caller may see. */
public final class SumReads {
  private static final String ACCOUNT = "account";
  private static final String GROUP_BY = "group_by";
  private static final String SIDE = "side";
  private static final String ZONE = "zone";

  private final ReadContext context;

  public SumReads(ReadContext context) {
    this.context = context;
  }

  public CompletionStage<Answer> sums(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Parameters p = request.parameters(TransferSearch.parametersAnd(ACCOUNT, SIDE, GROUP_BY, ZONE));
    TransferSearch search = TransferSearch.read(p, context);
    Id account = account(p, request.submitter().scope());
    SumGrouping grouping = grouping(p.text(GROUP_BY));
    ZoneId zone = zone(p.text(ZONE));
    Function<TransferFilter, SumFilter> grouped =
        transfers ->
            new SumFilter(
                transfers,
                account,
                search.range().debits(),
                search.range().credits(),
                grouping,
                zone);
    return context.answer(
        request,
        ReadContext.consistency(p),
        queries ->
            requireVisible(queries, visibility, account, p)
                .thenCompose(seen -> search.filter(queries, visibility))
                .thenApply(grouped)
                .thenCompose(queries::sums),
        page -> json -> context.sumJson(request).writePage(json, page));
  }

  private static CompletionStage<Void> requireVisible(
      Queries queries, Visibility visibility, Id account, Parameters p) {
    if (account == null) {
      return CompletableFuture.completedStage(null);
    }
    return queries
        .account(account.high(), account.low())
        .thenAccept(
            found -> {
              if (visibility.account(found).isEmpty()) {
                throw ProtocolError.ACCOUNT_NOT_FOUND.field(
                    ACCOUNT, p.text(ACCOUNT), "nothing with this name or number exists");
              }
            });
  }

  private static Id account(Parameters p, String scope) {
    if (p.text(ACCOUNT) != null) {
      return Id.parse(p.text(ACCOUNT), scope);
    }
    if (p.text(SIDE) != null) {
      throw ApiError.PARAMETER_MISSING.field(ACCOUNT, null, "side requires an account");
    }
    return null;
  }

  private static SumGrouping grouping(String text) {
    if (text == null) {
      return SumGrouping.NONE;
    }
    return switch (text) {
      case "code" -> SumGrouping.CODE;
      case "day" -> SumGrouping.DAY;
      case "month" -> SumGrouping.MONTH;
      case "debit_account" -> SumGrouping.DEBIT_ACCOUNT;
      case "credit_account" -> SumGrouping.CREDIT_ACCOUNT;
      default ->
          throw ApiError.PARAMETER_MALFORMED.field(
              GROUP_BY, text, "code, day, month, debit_account or credit_account");
    };
  }

  private static ZoneId zone(String text) {
    try {
      // A plus sign that was not percent-encoded arrives as a space.
      return text == null ? ZoneOffset.UTC : ZoneId.of(text.replace(' ', '+'));
    } catch (DateTimeException unknown) {
      throw ApiError.PARAMETER_MALFORMED.field(
          ZONE, text, "a time zone such as Europe/Prague, UTC or +01:00");
    }
  }
}

package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.encode.BatchJson;
import io.tallystick.api.endpoint.AmbiguousPath;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.RefusalFilter;
import io.tallystick.settlement.Views.ProofRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The GET endpoints for transfers. */
public final class TransferReads {
  private static final String TREE_SIZE = "tree_size";
  private static final String RESOLUTION = "resolution";
  private static final long LEDGER_MAX = 0xFFFF_FFFFL;

  private final ReadContext context;

  public TransferReads(ReadContext context) {
    this.context = context;
  }

  /** {@code GET /v1/transfers/{id}}. */
  public CompletionStage<Answer> transfer(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Id id = ReadContext.pathId(request);
    Consistency consistency = ReadContext.consistency(request.parameters(ReadContext.CONSISTENCY));
    return context.answerFound(
        request,
        consistency,
        queries -> SingleTransfer.read(queries, id, visibility),
        ApiError.TRANSFER_NOT_FOUND,
        (json, one) -> one.write(json, context.recordJson(request)));
  }

  /** {@code GET /v1/transfers}. */
  public CompletionStage<Answer> transfers(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Parameters p = request.parameters(TransferSearch.parametersAnd("limit"));
    TransferSearch search = TransferSearch.read(p, context);
    return context.answer(
        request,
        ReadContext.consistency(p),
        queries -> search.filter(queries, visibility).thenCompose(queries::transfers),
        page -> json -> context.recordJson(request).writePage(json, page));
  }

  /** {@code GET /v1/refusals}. */
  public CompletionStage<Answer> refusals(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Parameters p =
        request.parameters("account", "from", "to", "cursor", "limit", ReadContext.CONSISTENCY);
    RefusalFilter filter =
        new RefusalFilter(
            Optional.ofNullable(p.text("account"))
                .map(name -> Id.parse(name, request.submitter().scope())),
            context.history(p),
            visibility::of);
    return context.answer(
        request,
        ReadContext.consistency(p),
        queries -> queries.refusals(filter),
        page -> json -> context.recordJson(request).writeRefusals(json, page));
  }

  /** {@code GET /v1/transfers/{id}/proof}. */
  public CompletionStage<Answer> proof(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Id id = ReadContext.pathId(request);
    Parameters parameters = request.parameters(ReadContext.CONSISTENCY, TREE_SIZE, RESOLUTION);
    boolean ofResolution = parameters.flag(RESOLUTION);
    Consistency consistency = ReadContext.consistency(parameters);
    long treeSize = treeSize(parameters);
    return context.answerFound(
        request,
        consistency,
        queries ->
            AmbiguousPath.check(
                    request, "proof", other -> queries.transfer(other.high(), other.low()))
                .thenCompose(bare -> proof(visibility, queries, id, treeSize, ofResolution)),
        ApiError.TRANSFER_NOT_FOUND,
        BatchJson::writeProof);
  }

  /** {@code GET /v1/transfers/{id}/chain}. */
  public CompletionStage<Answer> chain(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    Id id = ReadContext.pathId(request);
    Parameters p = request.parameters("cursor", "limit", ReadContext.CONSISTENCY);
    int limit = context.limit(p);
    return context.answerFound(
        request,
        ReadContext.consistency(p),
        queries ->
            AmbiguousPath.check(
                    request, "chain", other -> queries.transfer(other.high(), other.low()))
                .thenCompose(bare -> queries.transfer(id.high(), id.low()))
                .thenCompose(
                    found ->
                        visibility.transfer(found).isPresent()
                            ? queries.chain(
                                id.high(), id.low(), p.text("cursor"), limit, visibility::of)
                            : CompletableFuture.completedFuture(Optional.empty())),
        ApiError.TRANSFER_NOT_FOUND,
        (json, page) -> context.recordJson(request).writePage(json, page));
  }

  /** {@code GET /v1/ledgers/{id}/proof}: of the record with the ledger's code and scale. */
  public CompletionStage<Answer> ledgerProof(ApiRequest request) {
    Visibility visibility = ReadContext.visibility(request);
    String id = request.pathValue(0);
    if (!id.matches("[1-9][0-9]{0,9}") || Long.parseLong(id) > LEDGER_MAX) {
      throw ApiError.PARAMETER_MALFORMED.field("id", id, "the number of a ledger");
    }
    Parameters parameters = request.parameters(ReadContext.CONSISTENCY, TREE_SIZE);
    long treeSize = treeSize(parameters);
    return context.answerFound(
        request,
        ReadContext.consistency(parameters),
        queries -> ledgerProof(visibility, queries, (int) Long.parseLong(id), treeSize),
        ApiError.LEDGER_NOT_FOUND,
        BatchJson::writeProof);
  }

  private static CompletionStage<Optional<ProofRow>> ledgerProof(
      Visibility visibility, Queries queries, int number, long treeSize) {
    return visibility
        .ledgers(queries)
        .thenCompose(
            listed ->
                listed.stream().anyMatch(ledger -> ledger.number() == number)
                    ? queries.ledgerProof(number, treeSize)
                    : CompletableFuture.completedFuture(Optional.empty()));
  }

  private static long treeSize(Parameters parameters) {
    String text = parameters.text(TREE_SIZE);
    if (text == null) {
      return Queries.NEWEST_TREE;
    }
    if (!text.matches("[1-9][0-9]{0,17}")) {
      throw ApiError.PARAMETER_MALFORMED.field(TREE_SIZE, text, "must be the size of a checkpoint");
    }
    return Long.parseLong(text);
  }

  private static CompletionStage<Optional<ProofRow>> proof(
      Visibility visibility, Queries queries, Id id, long treeSize, boolean ofResolution) {
    Supplier<CompletionStage<Optional<ProofRow>>> proof =
        () ->
            ofResolution
                ? queries.resolutionProof(id.high(), id.low(), treeSize)
                : queries.proof(id.high(), id.low(), treeSize);
    if (visibility.all()) {
      return proof.get();
    }
    return queries
        .transfer(id.high(), id.low())
        .thenCompose(
            found ->
                visibility.transfer(found).isPresent()
                    ? proof.get()
                    : CompletableFuture.completedFuture(Optional.empty()));
  }
}

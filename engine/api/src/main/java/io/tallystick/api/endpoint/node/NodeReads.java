package io.tallystick.api.endpoint.node;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ContentTypes;
import io.tallystick.api.http.Response;
import io.tallystick.api.status.HealthDocument;
import io.tallystick.api.status.StatusMapper;
import io.tallystick.base.CommonError;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.NodeState;
import io.tallystick.settlement.Views.StatusRow;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The endpoints about the node itself: status, health, metrics, and the API description. */
public final class NodeReads {
  private static final String OPENAPI = "/io/tallystick/api/openapi.yaml";
  private static final int OK = 200;
  private static final long READY_RETRY_MS = 1_000;

  private static final String YAML = "application/yaml";

  private static final String INDEX =
      """
      Tallystick settlement engine

      GET  /v1/status          heights, journal lag, role
      GET  /openapi.yaml       every path, with examples
      GET  /health/live        /health/ready   /metrics
      POST /v1/ledgers         {"code":"EUR"}
      POST /v1/accounts        [{"id":"customer:1","ledger":"EUR","code":100}, ...]
      POST /v1/transfers       [{"id":"t-1","debit_account_id":"customer:1",
                                 "credit_account_id":"nostro:YZ","amount":"1250",
                                 "ledger":"EUR","code":1}, ...]
      GET  /v1/batches/stream  settled batches as server-sent events

      docs/build/http.md says what each answer means.
      """;

  private final NodeState node;
  private final PrometheusMeterRegistry registry;
  private final PublicLog log;
  private final Executor aside;
  private final byte[] openApi = read(OPENAPI);

  /**
   * @param aside reads the meters, which takes milliseconds and would delay other connections of
   *     the same thread
   */
  public NodeReads(
      NodeState node, PublicLog log, PrometheusMeterRegistry registry, Executor aside) {
    this.node = node;
    this.log = log;
    this.registry = registry;
    this.aside = aside;
  }

  /** {@code GET /v1/status}. */
  public CompletionStage<Answer> status(ApiRequest request) {
    request.require(Roles.READ | Roles.AUDITOR);
    return statusForAll(request);
  }

  /** The status without a check of the caller's key. */
  public CompletionStage<Answer> statusForAll(ApiRequest request) {
    request.parameters();
    return node.sealSettled().thenApply(done -> () -> statusNow(request).toResponse());
  }

  private Answer statusNow(ApiRequest request) {
    StatusRow row = node.status();
    Optional<String> because = node.notReadyBecause();
    return Answers.json(
        json ->
            StatusMapper.write(
                json, StatusReport.of(row, because, log.status(), request::submitter)));
  }

  /** {@code GET /health/live}: succeeds whenever the process responds. */
  public CompletionStage<Answer> live(ApiRequest request) {
    return health(HealthDocument.LIVE);
  }

  /** {@code GET /health/ready}: succeeds if transfers can settle, and shows the node's role. */
  public CompletionStage<Answer> ready(ApiRequest request) {
    Optional<String> because = node.notReadyBecause();
    if (because.isPresent()) {
      throw ApiError.NOT_READY.retry(because.get(), READY_RETRY_MS);
    }
    return health(HealthDocument.ready(node.status().role()));
  }

  /** {@code GET /metrics}. */
  public CompletionStage<Answer> metrics(ApiRequest request) {
    request.require(Roles.AUDITOR);
    return metricsForAll(request);
  }

  /** Metrics without a check of the caller's key. */
  public CompletionStage<Answer> metricsForAll(ApiRequest request) {
    return CompletableFuture.supplyAsync(() -> MetricsText.of(registry), aside)
        .thenApply(response -> () -> response);
  }

  /** {@code GET /openapi.yaml}. */
  public CompletionStage<Answer> openApi(ApiRequest request) {
    return now(() -> Response.of(OK, YAML, openApi));
  }

  /** {@code GET /}: an overview for visitors. */
  public CompletionStage<Answer> index(ApiRequest request) {
    return now(() -> Response.of(OK, ContentTypes.TEXT, INDEX.getBytes(StandardCharsets.UTF_8)));
  }

  private static CompletionStage<Answer> health(HealthDocument document) {
    return Answers.jsonNow(json -> StatusMapper.write(json, document));
  }

  private static CompletionStage<Answer> now(Answer answer) {
    return CompletableFuture.completedFuture(answer);
  }

  private static byte[] read(String resource) {
    try (InputStream in = NodeReads.class.getResourceAsStream(resource)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw CommonError.RESOURCE_UNREADABLE.error(resource + " cannot be read", e);
    }
  }
}

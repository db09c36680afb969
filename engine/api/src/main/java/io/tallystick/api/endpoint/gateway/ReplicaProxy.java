package io.tallystick.api.endpoint.gateway;

import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.endpoint.Edge;
import io.tallystick.api.endpoint.OpenStreams;
import io.tallystick.api.endpoint.OpenStreams.Place;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Endpoint;
import io.tallystick.api.http.Hop;
import io.tallystick.api.http.Response;
import io.tallystick.cluster.error.ClusterError;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Forwards requests to a node with a replica and returns its response. If a node is unreachable, a
 * GET goes to the next one, since it changes nothing. The receiving node checks permissions.
 *
 * <p>The number of forwarded requests is limited by the server's connections, each of which has one
 * request at a time.
 */
public final class ReplicaProxy {
  private static final int OK = 200;
  private static final long RETRY_AFTER_MS = 1_000;
  private static final byte[] NO_BODY = new byte[0];

  /** Time that a replica may exceed its deadline. */
  private static final long GRACE_MS = 500;

  /** Rows with ids are resent after this time without a response, if their deadline is later. */
  private static final long RESEND_AFTER_MS = 20_000;

  private static final ByteString LOST =
      ByteString.fromString("event: failed\ndata: {\"code\":\"replica_lost\"}\n\n");

  private final Edge edge;
  private final ReplicaWatch replicas;
  private final ReplicaClient client;
  private final OpenStreams streams;

  /**
   * @param replicas tried in their order
   */
  public ReplicaProxy(Edge edge, ReplicaWatch replicas, ReplicaClient client) {
    this.edge = edge;
    this.replicas = replicas;
    this.client = client;
    this.streams = new OpenStreams(edge.settings().streams().subscribersMax(), RETRY_AFTER_MS);
  }

  /** Forwards a GET with a finite response. */
  public CompletionStage<Answer> get(ApiRequest request) {
    return ask(request, leftNanos(request), with(request, NO_BODY))
        .thenApply(response -> () -> response);
  }

  /** Forwards a POST that only reads. */
  public CompletionStage<Answer> query(ApiRequest request) {
    return body(request)
        .thenCompose(body -> ask(request, leftNanos(request), with(request, body)))
        .thenApply(response -> () -> response);
  }

  /**
   * Returns this node's own response if a replica permits the same request, otherwise the replica's
   * refusal: this node has no permissions of its own.
   */
  public Endpoint ifLet(Endpoint own) {
    return request ->
        ask(request, leftNanos(request), with(request, NO_BODY))
            .thenCompose(
                response -> {
                  if (response.status() != OK) {
                    return CompletableFuture.completedStage(() -> response);
                  }
                  return own.handle(request);
                });
  }

  /** Forwards a change without row ids. The replica checks it. */
  public CompletionStage<Answer> change(ApiRequest request) {
    return body(request).thenCompose(body -> send(request, body));
  }

  /** Forwards rows with ids, see {@link RepeatedRows}. */
  public CompletionStage<Answer> rows(ApiRequest request) {
    return body(request)
        .thenCompose(
            body ->
                new RepeatedRows(edge, () -> order(request), with(request, body, RESEND_AFTER_MS))
                    .within(leftNanos(request), graceNanos()))
        .thenApply(response -> () -> response);
  }

  /** Forwards a change without a body. */
  public CompletionStage<Answer> remove(ApiRequest request) {
    return send(request, NO_BODY);
  }

  /**
   * Sends a request and its body to one replica; to another one only if the first certainly did not
   * receive it.
   *
   * @return fails with UNAVAILABLE, or OUTCOME_UNKNOWN if the request may have taken effect
   */
  public CompletionStage<Answer> send(ApiRequest request, byte[] body) {
    return new PassedRequest(edge, order(request), true, with(request, body))
        .within(leftNanos(request), graceNanos())
        .thenApply(response -> () -> response);
  }

  private CompletionStage<byte[]> body(ApiRequest request) {
    return edge.bodies().collect(request, edge.settings().limits().jsonBodyBytesMax());
  }

  private PassedRequest.Way with(ApiRequest request, byte[] body) {
    return with(request, body, Long.MAX_VALUE);
  }

  private PassedRequest.Way with(ApiRequest request, byte[] body, long waitMsMax) {
    return (node, leftMs) ->
        client.ask(
            node,
            request,
            body,
            leftMs,
            waitedMs -> waitedMs >= waitMsMax || replicas.shouldLeave(node));
  }

  /**
   * Shortly after the deadline, a replica may still report an unknown outcome in more detail than
   * this node could.
   */
  private long graceNanos() {
    return TimeUnit.MILLISECONDS.toNanos(edge.settings().timeouts().outcomeLookupMs() + GRACE_MS);
  }

  private long leftNanos(ApiRequest request) {
    return request.deadlineNanos(edge.settings().timeouts()) - System.nanoTime();
  }

  /** {@code GET /v1/batches/stream}. */
  public CompletionStage<Answer> open(ApiRequest request) {
    Place place = streams.enter();
    long openNanos = TimeUnit.MILLISECONDS.toNanos(edge.settings().timeouts().requestTimeoutMs());
    CompletionStage<Response> asked;
    try {
      asked =
          ask(
              request,
              openNanos,
              (node, leftMs) ->
                  client.stream(node, request, waitedMs -> replicas.shouldLeave(node)));
    } catch (RuntimeException e) {
      place.leave();
      throw e;
    }
    // Otherwise a client that leaves before the response arrives would never free its place.
    request.clientLeft().thenRun(place::leave);
    return asked.handle(
        (response, failure) -> {
          if (failure == null
              && response.status() == OK
              && response.content() instanceof Response.Streamed events) {
            return () -> response.withContent(relay(events, request.clientLeft(), place));
          }
          place.leave();
          if (failure == null) {
            return () -> response;
          }
          throw failure instanceof CompletionException known
              ? known
              : new CompletionException(failure);
        });
  }

  private CompletionStage<Response> ask(ApiRequest request, long leftNanos, PassedRequest.Way way) {
    return new PassedRequest(edge, order(request), false, way).within(leftNanos, 0);
  }

  private List<URI> order(ApiRequest request) {
    if (request.header(Hop.HEADER) != null) {
      throw ApiError.GATEWAY_LOOP.retry(
          "This request already came through a gateway: one of the ledger nodes' addresses belongs"
              + " to a gateway.",
          RETRY_AFTER_MS);
    }
    List<URI> order = replicas.inOrder();
    if (order.isEmpty()) {
      throw ClusterError.NO_REPLICA.retry("No ledger node is reachable.", RETRY_AFTER_MS);
    }
    return order;
  }

  private Response.Streamed relay(
      Response.Streamed received, CompletionStage<Void> clientLeft, Place place) {
    Source<ByteString, ?> events =
        received
            .parts()
            .recover(new PFBuilder<Throwable, ByteString>().matchAny(failure -> LOST).build());
    return new Response.Streamed(place.serve(events, clientLeft, () -> {}));
  }

  public OpenStreams streams() {
    return streams;
  }
}

package io.tallystick.api.endpoint.gateway;

import akka.actor.Cancellable;
import akka.stream.javadsl.Sink;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.endpoint.Edge;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Response;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.NotEntered;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards a request to one replica after another until one serves it or the deadline passes. */
final class PassedRequest {
  private static final Logger LOG = LoggerFactory.getLogger(PassedRequest.class);
  private static final long RETRY_AFTER_MS = 1_000;
  private static final int UNAVAILABLE = 503;

  interface Way {
    CompletionStage<Response> to(URI node, long leftMs);
  }

  private final Edge edge;
  private final List<URI> order;
  private final Way way;
  private final boolean changes;
  private final CompletableFuture<Response> answer = new CompletableFuture<>();
  private long deadlineNanos;

  /** The latest response that declared an outage; null if there was none. */
  private volatile Response outage;

  /**
   * @param changes whether the request may change something: the next replica is then tried only if
   *     the previous one certainly did not receive it
   */
  PassedRequest(Edge edge, List<URI> order, boolean changes, Way way) {
    this.edge = edge;
    this.order = order;
    this.changes = changes;
    this.way = way;
  }

  /**
   * Sends the request.
   *
   * @param askNanos time for the replicas
   * @param graceNanos additional time for their response
   * @return fails with UNAVAILABLE ({@code replica_unreachable}, {@code read_timed_out}) or, if the
   *     request may have changed something, OUTCOME_UNKNOWN
   */
  CompletionStage<Response> within(long askNanos, long graceNanos) {
    deadlineNanos = System.nanoTime() + askNanos;
    Cancellable timer =
        edge.system()
            .scheduler()
            .scheduleOnce(
                Duration.ofNanos(Math.max(0, askNanos + graceNanos)),
                this::tooLate,
                edge.system().dispatcher());
    answer.whenComplete((response, failure) -> timer.cancel());
    next(0);
    return answer;
  }

  private void next(int at) {
    long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    if (answer.isDone()) {
      return;
    }
    if (leftMs <= 0) {
      refuse(at == 0 || changes ? unreachable() : Deadline.readTimedOut());
      return;
    }
    way.to(order.get(at), leftMs).whenComplete((response, failure) -> ended(at, response, failure));
  }

  private void ended(int at, Response response, Throwable failure) {
    if (failure == null) {
      if (at + 1 < order.size() && declaresOutage(response)) {
        outage = response;
        next(at + 1);
      } else if (!answer.complete(response)
          && response.content() instanceof Response.Streamed late) {
        // Too late: an unread stream would occupy its connection.
        late.parts().runWith(Sink.cancelled(), edge.materializer());
      }
      return;
    }
    LOG.debug("{} did not respond", order.get(at), failure);
    if (changes && !neverArrived(failure)) {
      answer.completeExceptionally(unknown(failure));
    } else if (at + 1 < order.size()) {
      next(at + 1);
    } else {
      refuse(unreachable());
    }
  }

  private static boolean declaresOutage(Response response) {
    try {
      return response.status() == UNAVAILABLE
          && response.content() instanceof Response.Whole body
          && NotEntered.CODES.contains(Json.mapper().readTree(body.bytes()).path("code").asText());
    } catch (IOException notJson) {
      return false;
    }
  }

  /** Nothing has entered. A node's reason is more precise than this gateway's. */
  private void refuse(Throwable ownReason) {
    if (outage == null) {
      answer.completeExceptionally(ownReason);
    } else {
      answer.complete(outage);
    }
  }

  private void tooLate() {
    if (changes) {
      answer.completeExceptionally(unknown(null));
    } else {
      refuse(Deadline.readTimedOut());
    }
  }

  /** Whether a failure proves that the replica received no part of the request. */
  static boolean neverArrived(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException
          || cause instanceof NoRouteToHostException
          || cause instanceof UnknownHostException
          || cause instanceof SSLHandshakeException) {
        return true;
      }
    }
    return false;
  }

  private static TallystickException unreachable() {
    return ApiError.REPLICA_UNREACHABLE.retry(
        "No ledger node responded; nothing was entered. See the gateway's log.", RETRY_AFTER_MS);
  }

  private static TallystickException unknown(Throwable cause) {
    return CommonError.OUTCOME_UNKNOWN.error(
        "There was no response. Resending rows with the same ids is safe; for any other change,"
            + " use GET to check whether it was made.",
        cause);
  }
}

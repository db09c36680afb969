package io.tallystick.api.endpoint.gateway;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.encode.BinaryResults;
import io.tallystick.api.endpoint.Edge;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Problem;
import io.tallystick.api.http.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Forwards a request whose rows have ids. If a replica is lost before it responds, the next one
 * gets the same bytes. The ledger treats that as a retry, so nothing settles twice. The caller gets
 * a retry's response only if it refuses no row: the lost copy can still arrive and settle that row.
 */
final class RepeatedRows {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Set<String> SETTLED = Set.of("created", "exists");
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;
  private static final int GATEWAY_TIMEOUT = 504;

  private final Edge edge;
  private final Supplier<List<URI>> order;
  private final PassedRequest.Way way;
  private final CompletableFuture<Response> answer = new CompletableFuture<>();
  private long deadlineNanos;
  private long graceNanos;

  /**
   * @param order supplies the current order of the replicas for each attempt
   */
  RepeatedRows(Edge edge, Supplier<List<URI>> order, PassedRequest.Way way) {
    this.edge = edge;
    this.order = order;
    this.way = way;
  }

  /** See {@link PassedRequest#within}. */
  CompletionStage<Response> within(long askNanos, long graceNanos) {
    this.deadlineNanos = System.nanoTime() + askNanos;
    this.graceNanos = graceNanos;
    send(askNanos)
        .whenComplete(
            (response, failure) -> {
              if (failure == null) {
                answer.complete(response);
              } else if (Problem.isOutcomeUnknown(failure)) {
                again(Problem.unwrap(failure));
              } else {
                answer.completeExceptionally(failure);
              }
            });
    return answer;
  }

  private CompletionStage<Response> send(long leftNanos) {
    return new PassedRequest(edge, order.get(), true, way).within(leftNanos, graceNanos);
  }

  /**
   * Resends the rows after a pause, or fails with {@code lost} if there is no time left. A refusal
   * of a later attempt says nothing about the first one.
   *
   * @param lost why the outcome is unknown
   */
  private void again(Throwable lost) {
    if (deadlineNanos - System.nanoTime() <= PAUSE.toNanos()) {
      answer.completeExceptionally(lost);
      return;
    }
    edge.system()
        .scheduler()
        .scheduleOnce(PAUSE, () -> sendAgain(lost), edge.system().dispatcher());
  }

  private void sendAgain(Throwable lost) {
    CompletionStage<Response> sent;
    try {
      sent = send(deadlineNanos - System.nanoTime());
    } catch (RuntimeException noReplica) {
      again(lost);
      return;
    }
    sent.whenComplete(
        (response, failure) -> {
          if (failure != null) {
            again(lost);
            return;
          }
          int status = response.status();
          if ((response.isSuccess() && refusesNoRow(response)) || status == GATEWAY_TIMEOUT) {
            answer.complete(response);
            return;
          }
          if (status == TOO_MANY_REQUESTS || status == UNAVAILABLE) {
            again(lost);
          } else {
            answer.completeExceptionally(lost);
          }
        });
  }

  /** False also for a response that is neither JSON nor binary results. */
  private static boolean refusesNoRow(Response response) {
    if (!(response.content() instanceof Response.Whole body)) {
      return false;
    }
    for (Response.Field field : response.fields()) {
      boolean isDetailed = field.value().equals(BinaryResults.DETAILED_TYPE);
      if (isDetailed || field.value().equals(BinaryResults.TYPE)) {
        return BinaryResults.refusesNoRow(body.bytes(), isDetailed);
      }
    }
    try (JsonParser json = Json.factory().createParser(body.bytes())) {
      while (json.nextToken() != null) {
        boolean isResult =
            json.hasToken(JsonToken.VALUE_STRING) && "result".equals(json.currentName());
        if (isResult && !SETTLED.contains(json.getText())) {
          return false;
        }
      }
      return true;
    } catch (IOException notJson) {
      return false;
    }
  }
}

package io.tallystick.api.endpoint;

import io.tallystick.api.endpoint.submission.Writes;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Parameters;
import io.tallystick.api.http.Response;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.ReadPoint;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Runs queries at a point of the order, and responds within the request's deadline. */
public final class QueryAnswers {
  /** The parameter that selects how recent the data must be. */
  public static final String CONSISTENCY = "consistency";

  private static final int OK = 200;

  private final EdgeContext context;
  private final Queries queries;
  private final ApiSettings.Timeouts timeouts;

  public QueryAnswers(EdgeContext context, Queries queries) {
    this.context = context;
    this.queries = queries;
    this.timeouts = context.settings().timeouts();
  }

  /** A value and the point of the order at which it was read. */
  private record ReadAt<T>(ReadPoint point, T value) {}

  public <T> CompletionStage<Answer> answer(
      ApiRequest request,
      Consistency consistency,
      Function<Queries, CompletionStage<T>> ask,
      Function<T, Json.Document> document) {
    return answerAt(request, consistency, ask, (value, point) -> document.apply(value));
  }

  /** Responds with a document that includes the point of the order at which it was read. */
  public <T> CompletionStage<Answer> answerAt(
      ApiRequest request,
      Consistency consistency,
      Function<Queries, CompletionStage<T>> ask,
      BiFunction<T, ReadPoint, Json.Document> document) {
    return ask(
        request,
        consistency,
        ask,
        (value, point) ->
            Answers.json(
                document.apply(value, point), Writes.HEIGHT_HEADER, Long.toString(point.height())));
  }

  /** Sealed batches never change; only their number differs between nodes. */
  public <T> CompletionStage<Answer> batchAnswer(
      ApiRequest request,
      Function<Queries, CompletionStage<T>> ask,
      Function<T, Json.Document> document) {
    return ask(
        request,
        Consistency.LOCAL,
        ask,
        (value, point) ->
            Answers.json(
                document.apply(value), Writes.HEIGHT_HEADER, Long.toString(point.sealedHeight())));
  }

  /** Reads a batch in binary form. */
  public CompletionStage<Answer> batchBytes(
      ApiRequest request, String type, Function<Queries, CompletionStage<byte[]>> ask) {
    return ask(
        request,
        Consistency.LOCAL,
        ask,
        (bytes, point) ->
            () ->
                Response.of(OK, type, bytes)
                    .withField(Writes.HEIGHT_HEADER, Long.toString(point.sealedHeight())));
  }

  private <T> CompletionStage<Answer> ask(
      ApiRequest request,
      Consistency consistency,
      Function<Queries, CompletionStage<T>> ask,
      BiFunction<T, ReadPoint, Answer> answer) {
    CompletionStage<ReadAt<T>> asked =
        queries
            .at(consistency)
            .thenCompose(
                point -> ask.apply(point.queries()).thenApply(value -> new ReadAt<>(point, value)));
    return within(request, asked).thenApply(read -> answer.apply(read.value, read.point));
  }

  /**
   * @return fails with {@code read_timed_out} (UNAVAILABLE) at the request's deadline
   */
  public <T> CompletionStage<T> within(ApiRequest request, CompletionStage<T> asked) {
    long left = request.deadlineNanos(timeouts) - System.nanoTime();
    return Deadline.within(
        context.system(),
        asked,
        Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(left)),
        Deadline::readTimedOut);
  }

  /** The consistency selected by {@link #CONSISTENCY}. */
  public static Consistency consistency(Parameters p) {
    String text = p.text(CONSISTENCY);
    if (text == null || text.equals("linearizable")) {
      return Consistency.LINEARIZABLE;
    }
    if (text.equals("local")) {
      return Consistency.LOCAL;
    }
    throw Parameters.invalid("parameter_malformed", CONSISTENCY, text, "linearizable or local");
  }

  public static <T> T orNotFound(Optional<T> found, String code, ApiRequest request) {
    return orNotFound(found, code, request, "nothing with this name or number exists");
  }

  public static <T> T orNotFound(Optional<T> found, String code, ApiRequest request, String rule) {
    return found.orElseThrow(
        () ->
            TallystickException.field(
                ErrorKind.NOT_FOUND, code, "path", request.pathValue(0), rule));
  }
}

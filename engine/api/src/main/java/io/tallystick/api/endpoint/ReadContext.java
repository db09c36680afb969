package io.tallystick.api.endpoint;

import io.tallystick.api.encode.AccountJson;
import io.tallystick.api.encode.AccountNames;
import io.tallystick.api.encode.RecordJson;
import io.tallystick.api.encode.SubmitterText;
import io.tallystick.api.encode.SumJson;
import io.tallystick.api.endpoint.submission.Writes;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.api.format.TimeFields;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Parameters;
import io.tallystick.api.http.Problem;
import io.tallystick.api.http.Response;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.AmountRange;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.ReadPoint;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the queries of endpoints at a point of the order, within the request's deadline. */
public final class ReadContext {
  /** The parameter that selects how recent the data must be. */
  public static final String CONSISTENCY = "consistency";

  public static final String AMOUNT_MIN = "amount_min";
  public static final String AMOUNT_MAX = "amount_max";

  private static final int OK = 200;

  private final EdgeContext edge;
  private final Queries queries;

  public ReadContext(EdgeContext edge, Queries queries) {
    this.edge = edge;
    this.queries = queries;
  }

  public EdgeContext edge() {
    return edge;
  }

  /** The body of a request with a JSON document and without parameters. */
  public CompletionStage<byte[]> jsonBody(ApiRequest request) {
    return edge.jsonBody(request);
  }

  public long epoch() {
    return queries.status().epoch();
  }

  /** The code of a participant's number. */
  public String participant(int number) {
    return queries.members().code(number);
  }

  public Queries queries() {
    return queries;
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

  /** Responds with what was found, or with 404 and the code {@code absent}. */
  public <T> CompletionStage<Answer> answerFound(
      ApiRequest request,
      Consistency consistency,
      Function<Queries, CompletionStage<Optional<T>>> ask,
      ErrorCode absent,
      Json.Writer<T> writer) {
    return answer(
        request,
        consistency,
        ask,
        found -> {
          T value = orNotFound(found, absent, request);
          return json -> writer.write(json, value);
        });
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
    return askSealed(
        request,
        ask,
        (value, point) ->
            Answers.json(
                document.apply(value), Writes.HEIGHT_HEADER, Long.toString(point.sealedHeight())));
  }

  /** Reads a batch in binary form. */
  public CompletionStage<Answer> batchBytes(
      ApiRequest request, String type, Function<Queries, CompletionStage<byte[]>> ask) {
    return askSealed(
        request,
        ask,
        (bytes, point) ->
            () ->
                Response.of(OK, type, bytes)
                    .withField(Writes.HEIGHT_HEADER, Long.toString(point.sealedHeight())));
  }

  /** A caller may ask for the batch that a response has just named. */
  private <T> CompletionStage<Answer> askSealed(
      ApiRequest request,
      Function<Queries, CompletionStage<T>> ask,
      BiFunction<T, ReadPoint, Answer> answer) {
    return queries.sealSettled().thenCompose(done -> ask(request, Consistency.LOCAL, ask, answer));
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
    return within(request, asked, Deadline::readTimedOut);
  }

  public <T> CompletionStage<T> within(
      ApiRequest request, CompletionStage<T> asked, Supplier<TallystickException> late) {
    long leftNanos = request.deadlineNanos(edge.settings().timeouts()) - System.nanoTime();
    return Deadline.within(edge.system(), asked, Duration.ofNanos(leftNanos), late);
  }

  /** A read changes nothing, so its outcome cannot be unknown. */
  public static <T> CompletionStage<T> asRead(Throwable failure) {
    return CompletableFuture.failedStage(
        Problem.isOutcomeUnknown(failure) ? Deadline.readTimedOut() : failure);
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
    throw ApiError.PARAMETER_MALFORMED.field(CONSISTENCY, text, "linearizable or local");
  }

  public static <T> T orNotFound(Optional<T> found, ErrorCode code, ApiRequest request) {
    return orNotFound(found, code, request, "nothing with this name or number exists");
  }

  public static <T> T orNotFound(
      Optional<T> found, ErrorCode code, ApiRequest request, String rule) {
    return found.orElseThrow(() -> code.field("path", request.pathValue(0), rule));
  }

  /**
   * The sender's visibility.
   *
   * @throws io.tallystick.base.TallystickException {@code role_missing} if the sender may see
   *     nothing
   */
  public static Visibility visibility(ApiRequest request) {
    request.require(Roles.READ | Roles.AUDITOR);
    return new Visibility(request.submitter());
  }

  public AccountJson accountJson(ApiRequest request) {
    return new AccountJson(edge.ledgerText(), names(request));
  }

  public RecordJson recordJson(ApiRequest request) {
    return new RecordJson(
        edge.ledgerText(),
        names(request),
        new SubmitterText(queries.members(), new Visibility(request.submitter())::ofParticipant),
        request.submitter().seesAll());
  }

  public SumJson sumJson(ApiRequest request) {
    return new SumJson(edge.ledgerText(), names(request));
  }

  /** Names accounts for the sender. */
  private AccountNames names(ApiRequest request) {
    return new AccountNames(queries.members()::scope, request.submitter().scope());
  }

  public static Id pathId(ApiRequest request) {
    return Id.parse(request.pathValue(0), request.submitter().scope());
  }

  /** The parameter {@code from}, ns since 1970; 0 if it is missing. */
  public static long from(Parameters p) {
    String from = p.text("from");
    return from == null ? 0 : TimeFields.parseOfHistory(from, "from");
  }

  /** The parameter {@code to}, ns since 1970, inclusive; the maximum if it is missing. */
  public static long to(Parameters p) {
    String to = p.text("to");
    return to == null ? Long.MAX_VALUE : TimeFields.parseOfHistory(to, "to");
  }

  /** TimeFields, side, amounts and page of a list; conditions that are missing match everything. */
  public HistoryFilter history(Parameters p) {
    String side = p.text("side");
    if (side != null && !side.equals("debit") && !side.equals("credit")) {
      throw ApiError.PARAMETER_MALFORMED.field("side", side, "debit or credit");
    }
    return new HistoryFilter(
        from(p),
        to(p),
        !"credit".equals(side),
        !"debit".equals(side),
        p.text("cursor"),
        limit(p),
        amounts(p));
  }

  private static AmountRange amounts(Parameters p) {
    long min = Objects.requireNonNullElse(p.unsigned(AMOUNT_MIN, Long.MAX_VALUE), 0L);
    long max = Objects.requireNonNullElse(p.unsigned(AMOUNT_MAX, Long.MAX_VALUE), Long.MAX_VALUE);
    if (min > max) {
      throw ApiError.PARAMETER_MALFORMED.field(
          AMOUNT_MIN, p.text(AMOUNT_MIN), "must not exceed amount_max");
    }
    return new AmountRange(min, max);
  }

  /** Maximum number of rows in a page. */
  public int limit(Parameters p) {
    ApiSettings.Limits limits = edge.settings().limits();
    return p.limit(limits.pageRowsDefault(), limits.pageRowsMax());
  }
}

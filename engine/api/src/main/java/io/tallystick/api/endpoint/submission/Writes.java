package io.tallystick.api.endpoint.submission;

import io.tallystick.account.actor.Accounts;
import io.tallystick.api.decode.AnnotatedTransfers;
import io.tallystick.api.decode.BinaryTransfers;
import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.decode.RowDecoder;
import io.tallystick.api.encode.BinaryResults;
import io.tallystick.api.encode.OutcomeJson;
import io.tallystick.api.endpoint.AccountDocuments;
import io.tallystick.api.endpoint.ContentKind;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Bodies;
import io.tallystick.api.http.ContentTypes;
import io.tallystick.api.http.Parameters;
import io.tallystick.api.http.Problem;
import io.tallystick.api.http.Response;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Lookups;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Queries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The POST endpoints for ledgers, accounts and transfers. */
public final class Writes {
  /**
   * After a submission, the height of the batch that contains the body, if known; after a read, the
   * height up to which the response is complete.
   */
  public static final String HEIGHT_HEADER = "Tallystick-Height";

  private static final int OK = 200;

  /** Forwards a body unchanged to a node that has account actors. */
  public interface Elsewhere {
    /**
     * @return fails with OUTCOME_UNKNOWN if the body may have settled
     */
    CompletionStage<Answer> pass(ApiRequest request, byte[] body);
  }

  /** Parses the JSON body of one endpoint. */
  @FunctionalInterface
  private interface BodyDecoder {
    /**
     * Called once, on the thread that has admitted the body, after the check of the sender's roles.
     * An exception refuses the whole request.
     */
    DecodedRows decode(byte[] body);
  }

  /** Finds the outcome of a body that a gateway has passed {@link Elsewhere elsewhere}. */
  @FunctionalInterface
  private interface Fallback {
    /**
     * Called at most once, on the thread that reports the unknown outcome. Must not block.
     *
     * @return null if no lookup is possible
     */
    CompletionStage<Answer> lookUp();
  }

  private final Bodies bodies;
  private final Lookups lookups;
  private final ApiSettings settings;
  private final Submissions submissions;
  private final RowSubmissions rowSubmissions;
  private final OutcomeLookup outcomes;
  private final Optional<Elsewhere> elsewhere;

  public Writes(EdgeContext context, Queries queries) {
    this(context, Optional.empty(), new AccountDocuments(context, queries)::answer);
  }

  /** Sends single and linked transfers to a node that has account actors. */
  public Writes(EdgeContext context, Elsewhere elsewhere) {
    this(context, Optional.of(elsewhere), WaitingResponder.AS_WRITTEN);
  }

  private Writes(EdgeContext context, Optional<Elsewhere> elsewhere, WaitingResponder waiting) {
    this.elsewhere = elsewhere;
    this.bodies = context.bodies();
    this.lookups = context.lookups();
    this.settings = context.settings();
    this.submissions = new Submissions(context, MemberLookup.NONE, waiting);
    this.rowSubmissions = new RowSubmissions(context, MemberLookup.NONE, waiting);
    this.outcomes = new OutcomeLookup(context, MemberLookup.NONE);
  }

  /** {@code POST /v1/transfers}, JSON or binary. */
  public CompletionStage<Answer> transfers(ApiRequest request) {
    long deadlineNanos = request.deadlineNanos(settings.timeouts());
    ContentKind kind = ContentKind.of(request, true);
    if (kind == ContentKind.TRANSFERS) {
      request.parameters();
      return bodies
          .collect(request, BinaryTransfers.BYTES_MAX)
          .thenCompose(records -> binary(request, records, deadlineNanos));
    }
    if (kind == ContentKind.ANNOTATED_TRANSFERS) {
      request.parameters();
      return bodies
          .collect(request, AnnotatedTransfers.BYTES_MAX)
          .thenCompose(body -> annotated(request, body, deadlineNanos));
    }
    Parameters parameters = request.parameters("balances");
    boolean balances = parameters.flag("balances");
    return json(
        request,
        Roles.SUBMIT,
        deadlineNanos,
        balances,
        body -> {
          if (balances) {
            request.require(Roles.READ | Roles.AUDITOR);
          }
          return RowDecoder.transfers(body, scope(request), lookups::knownLedger);
        });
  }

  /** {@code POST /v1/accounts}. */
  public CompletionStage<Answer> accounts(ApiRequest request) {
    return ofAccounts(
        request, body -> RowDecoder.accounts(body, scope(request), lookups::knownLedger));
  }

  /** {@code POST /v1/accounts/restrictions}. */
  public CompletionStage<Answer> restrictions(ApiRequest request) {
    return ofAccounts(request, body -> RowDecoder.restrictions(body, scope(request)));
  }

  private CompletionStage<Answer> ofAccounts(ApiRequest request, BodyDecoder decoder) {
    return plain(
        request,
        Roles.SUBMIT | Roles.ADMIN,
        body -> {
          request.requireUnlimitedKey();
          return decoder.decode(body);
        });
  }

  /** {@code POST /v1/ledgers}. */
  public CompletionStage<Answer> ledgers(ApiRequest request) {
    return plain(request, Roles.OPERATOR, RowDecoder::ledgers);
  }

  /** Submits rows that have only the JSON form, and no parameters. */
  private CompletionStage<Answer> plain(ApiRequest request, int roles, BodyDecoder decoder) {
    long deadlineNanos = request.deadlineNanos(settings.timeouts());
    ContentKind.of(request, false);
    request.parameters();
    return json(request, roles, deadlineNanos, false, decoder);
  }

  private CompletionStage<Answer> json(
      ApiRequest request, int roles, long deadlineNanos, boolean balances, BodyDecoder decoder) {
    return bodies
        .collect(request, settings.limits().jsonBodyBytesMax())
        .thenCompose(
            body -> {
              request.require(roles);
              DecodedRows rows = decoder.decode(body);
              if (elsewhere.isPresent() && needsReplica(rows)) {
                return pass(request, body, rows, balances);
              }
              OutcomeEncoder encoder = outcome -> jsonAnswer(rows, outcome);
              return rowSubmissions.submit(
                  rows,
                  request.submitter(),
                  balances,
                  deadlineNanos,
                  rows.kind() == BodyKind.TRANSFERS ? timed(request, encoder) : encoder);
            });
  }

  /** A gateway has no account actors. */
  private static boolean needsReplica(DecodedRows rows) {
    return rows.kind() == BodyKind.TRANSFERS && Accounts.concern(rows.records(), rows.rows());
  }

  private static String scope(ApiRequest request) {
    return request.submitter().scope();
  }

  public static Answer jsonAnswer(DecodedRows rows, Outcome outcome) {
    return () ->
        withHeight(Response.of(OK, ContentTypes.JSON, OutcomeJson.write(rows, outcome)), outcome);
  }

  private CompletionStage<Answer> binary(ApiRequest request, byte[] records, long deadlineNanos) {
    request.require(Roles.SUBMIT);
    int rows = BinaryTransfers.check(records);
    if (elsewhere.isPresent() && Accounts.concern(records, rows)) {
      return pass(request, records, () -> lookUp(request, binaryBody(request, records)));
    }
    return submit(request, binaryBody(request, records), deadlineNanos);
  }

  private CompletionStage<Answer> annotated(ApiRequest request, byte[] bytes, long deadlineNanos) {
    request.require(Roles.SUBMIT);
    Body body = AnnotatedTransfers.read(bytes, request.submitter());
    return elsewhere.isPresent() && Accounts.concern(body.records(), body.rows())
        ? pass(request, bytes, () -> lookUp(request, body))
        : submit(request, body, deadlineNanos);
  }

  private CompletionStage<Answer> submit(ApiRequest request, Body records, long deadlineNanos) {
    OutcomeEncoder encoder = timed(request, binaryAnswer(request));
    return BinaryResults.isDetailed(request.header("Accept"))
        ? submissions.submitDetailed(records, deadlineNanos, encoder)
        : submissions.submit(records, null, deadlineNanos, encoder);
  }

  /** Notes that the request's transfers are submitted now, and later the times of their stages. */
  private static OutcomeEncoder timed(ApiRequest request, OutcomeEncoder encoder) {
    request.times().submitted(System.nanoTime());
    return outcome -> {
      request.times().settled(outcome.times());
      return encoder.encode(outcome);
    };
  }

  private static Body binaryBody(ApiRequest request, byte[] records) {
    BinaryTransfers.scope(records, scope(request));
    return new Body(
        BodyKind.TRANSFERS,
        records.length / Body.RECORD_BYTES,
        records,
        List.of(),
        false,
        List.of(),
        request.submitter());
  }

  private CompletionStage<Answer> lookUp(ApiRequest request, Body body) {
    return outcomes.lookUp(body, null, binaryAnswer(request));
  }

  private CompletionStage<Answer> pass(
      ApiRequest request, byte[] body, DecodedRows rows, boolean balances) {
    return pass(
        request,
        body,
        () ->
            rows.unknownLedgers().isEmpty()
                ? outcomes.lookUp(
                    rows.toBody(balances, request.submitter()),
                    rows.ids(),
                    outcome -> jsonAnswer(rows, outcome))
                : null);
  }

  /** Forwards a body, and looks up an unknown outcome. */
  private CompletionStage<Answer> pass(ApiRequest request, byte[] body, Fallback fallback) {
    return elsewhere
        .get()
        .pass(request, body)
        .exceptionallyCompose(
            failure -> {
              CompletionStage<Answer> found =
                  Problem.isOutcomeUnknown(failure) ? fallback.lookUp() : null;
              return found == null ? CompletableFuture.failedStage(failure) : found;
            });
  }

  private static OutcomeEncoder binaryAnswer(ApiRequest request) {
    String accept = request.header("Accept");
    Function<Outcome, Response> response =
        BinaryResults.isDetailed(accept)
            ? outcome ->
                Response.of(
                    OK, BinaryResults.DETAILED_TYPE, BinaryResults.writeDetailed(outcome, accept))
            : outcome -> Response.of(OK, BinaryResults.TYPE, BinaryResults.write(outcome, accept));
    return outcome -> () -> withHeight(response.apply(outcome), outcome);
  }

  private static Response withHeight(Response response, Outcome outcome) {
    if (outcome.height() == 0) {
      return response;
    }
    return response.withField(HEIGHT_HEADER, Long.toString(outcome.height()));
  }
}

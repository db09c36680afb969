package io.tallystick.api.endpoint.account;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.error.AccountError;
import io.tallystick.api.decode.ApprovalOrder;
import io.tallystick.api.decode.PolicyOrder;
import io.tallystick.api.endpoint.AccountDocuments;
import io.tallystick.api.endpoint.AmbiguousPath;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.base.CommonError;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.AccountRow;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/accounts/{id}/policy} and {@code …/approvals} of guarded accounts. */
public final class AccountPolicies {
  /** The parameter that restricts a list to requests that a key can approve. */
  static final String APPROVER = "approver";

  private static final String STATE = "state";

  static final int READERS = Roles.READ | Roles.ADMIN | Roles.APPROVE | Roles.AUDITOR;

  private final ReadContext context;
  private final Queries queries;
  private final Accounts accounts;
  private final GuardedVisibility visibility;
  private final AccountDocuments documents;

  public AccountPolicies(ReadContext context) {
    this.context = context;
    this.queries = context.queries();
    this.accounts = context.edge().accounts();
    this.visibility = new GuardedVisibility(queries, accounts);
    this.documents = new AccountDocuments(context.edge(), queries);
  }

  /** {@code GET /v1/accounts/{id}/policy}: the policy, its use, and waiting requests. */
  public CompletionStage<Answer> show(ApiRequest request) {
    request.require(READERS);
    request.parameters();
    return shown(request, "policy", accounts::show);
  }

  /**
   * {@code GET /v1/accounts/{id}/approvals}: a page of waiting requests, oldest first; with {@code
   * state=ended}, of past ones, newest first.
   */
  public CompletionStage<Answer> waiting(ApiRequest request) {
    request.require(READERS);
    Parameters p = request.parameters(APPROVER, "cursor", "limit", STATE);
    int limit = context.limit(p);
    String cursor = p.text("cursor");
    WaitingCursor after = cursor == null ? null : WaitingCursor.parse(cursor);
    Id approver = approver(p);
    if (asksForEnded(p)) {
      WaitingCursor before = after == null ? WaitingCursor.END : after;
      return shown(request, "approvals", id -> accounts.past(id, before, limit));
    }
    return shown(
        request,
        "approvals",
        id ->
            accounts
                .waiting(id, after, limit, approver)
                // The list itself is complete, so the status is 200, not 202.
                .thenApply(page -> AccountAnswer.document(false, page.document())));
  }

  private static boolean asksForEnded(Parameters p) {
    String state = Objects.toString(p.text(STATE), "waiting");
    boolean isEnded = state.equals("ended") && p.text(APPROVER) == null;
    if (!isEnded && !state.equals("waiting")) {
      throw ApiError.PARAMETER_MALFORMED.field(
          STATE, state, "waiting, or ended without the parameter approver");
    }
    return isEnded;
  }

  /** The key in {@link #APPROVER}; {@link Id#ZERO} without one. */
  static Id approver(Parameters p) {
    String text = p.text(APPROVER);
    if (text == null) {
      return Id.ZERO;
    }
    Id key = KeyIds.parse(text);
    if (key == null || key.equals(Id.ZERO)) {
      throw ApiError.PARAMETER_MALFORMED.field(
          APPROVER, text, "the id of a key, 32 lower-case hex digits");
    }
    return key;
  }

  /** A document about an account that the sender may see. */
  private CompletionStage<Answer> shown(
      ApiRequest request, String rest, Function<Id, CompletionStage<AccountAnswer>> document) {
    Id id = ReadContext.pathId(request);
    return within(
            request,
            AmbiguousPath.check(request, rest, other -> queries.account(other.high(), other.low()))
                .thenCompose(bare -> visibility.account(request, id))
                .thenCompose(
                    account -> {
                      requireGuarded(account);
                      return document.apply(id);
                    }))
        .exceptionallyCompose(ReadContext::asRead);
  }

  /** {@code POST /v1/accounts/{id}/policy}. */
  public CompletionStage<Answer> set(ApiRequest request) {
    return context
        .jsonBody(request)
        .thenCompose(
            body -> {
              request.require(Roles.ADMIN);
              Id id = ReadContext.pathId(request);
              Submitter submitter = request.submitter();
              PolicyOrder order = PolicyOrder.read(body, submitter.scope());
              Id maker = submitter.keyId() == null ? Id.ZERO : submitter.keyId();
              return within(
                  request,
                  queries
                      .account(id.high(), id.low())
                      .thenCompose(
                          found -> {
                            requireOwn(found, submitter, request);
                            return accounts.setPolicy(id, order.policy(), order.ifVersion(), maker);
                          }));
            });
  }

  /** {@code POST /v1/accounts/{id}/approvals/{what}}. */
  public CompletionStage<Answer> approve(ApiRequest request) {
    return vote(request, /* isDecline= */ false);
  }

  /** {@code POST /v1/accounts/{id}/declines/{what}}. */
  public CompletionStage<Answer> decline(ApiRequest request) {
    return vote(request, /* isDecline= */ true);
  }

  private CompletionStage<Answer> vote(ApiRequest request, boolean isDecline) {
    return context
        .jsonBody(request)
        .thenCompose(
            body -> {
              request.require(Roles.APPROVE);
              Id id = ReadContext.pathId(request);
              Id what = Id.parse(request.pathValue(1), request.submitter().scope());
              ApprovalOrder order = ApprovalOrder.read(body, isDecline);
              return within(
                  request,
                  visibility
                      .account(request, id)
                      .thenCompose(
                          seen ->
                              isDecline
                                  ? accounts.decline(
                                      id, what, order.key(), order.signature(), order.reason())
                                  : accounts.approve(id, what, order.key(), order.signature())));
            });
  }

  private static void requireGuarded(AccountRow account) {
    if ((account.flags() & AccountFlags.GUARDED) == 0) {
      throw AccountError.ACCOUNT_NOT_GUARDED.error(
          "Only accounts created with the flag guarded have a policy.");
    }
  }

  /** Only the owner can see and set an account's policy; for others the account does not exist. */
  private static void requireOwn(
      Optional<AccountRow> found, Submitter submitter, ApiRequest request) {
    ReadContext.orNotFound(
        found.filter(row -> submitter.isOperator() || row.owner() == submitter.owner()),
        ProtocolError.ACCOUNT_NOT_FOUND,
        request);
  }

  private CompletionStage<Answer> within(
      ApiRequest request, CompletionStage<AccountAnswer> answer) {
    return context
        .within(
            request,
            answer,
            () ->
                CommonError.OUTCOME_UNKNOWN.error(
                    "the account's actor did not respond; check the policy before you repeat the"
                        + " request"))
        .thenCompose(document -> documents.answer(document, request.submitter(), null));
  }
}

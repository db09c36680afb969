package io.tallystick.api.endpoint.account;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.account.actor.Accounts;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.AccountRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides who can see an account's policy and waiting requests: submitters who may see the account
 * or set its policy, and the policy's approvers. For all others the account does not exist.
 */
final class GuardedVisibility {
  private final Queries queries;
  private final Accounts accounts;

  GuardedVisibility(Queries queries, Accounts accounts) {
    this.queries = queries;
    this.accounts = accounts;
  }

  /** Whether a submitter may see an account's policy and approvals without being an approver. */
  static boolean sees(Submitter submitter, AccountRow account) {
    boolean sets = submitter.owner() == account.owner() && submitter.may(Roles.ADMIN);
    return sets || submitter.sees(account.owner());
  }

  /**
   * The account.
   *
   * @return fails with {@code account_not_found} (NOT_FOUND) if the sender may not see it
   */
  CompletionStage<AccountRow> account(ApiRequest request, Id id) {
    Submitter submitter = request.submitter();
    return queries
        .account(id.high(), id.low())
        .thenCompose(
            found ->
                found.filter(row -> !sees(submitter, row)).isEmpty()
                    ? CompletableFuture.completedStage(found)
                    : isApprover(submitter, found.get(), id)
                        .thenApply(approves -> approves ? found : Optional.<AccountRow>empty()))
        .thenApply(
            visible -> ReadContext.orNotFound(visible, ProtocolError.ACCOUNT_NOT_FOUND, request));
  }

  private CompletionStage<Boolean> isApprover(Submitter submitter, AccountRow account, Id id) {
    boolean may = submitter.keyId() != null && submitter.may(Roles.APPROVE);
    return may && (account.flags() & AccountFlags.GUARDED) != 0
        ? accounts.show(id).thenApply(shown -> names(shown.document(), submitter.keyId()))
        : CompletableFuture.completedStage(false);
  }

  /** Whether a key is an approver in the policy of an account's document. */
  private static boolean names(byte[] document, Id key) {
    try (JsonParser json = Json.factory().createParser(document)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        if (name.equals("approvers")) {
          return lists(json, KeyIds.text(key));
        }
        if (!name.equals("policy")) {
          json.skipChildren();
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("reading an account's document from memory", e);
    }
  }

  private static boolean lists(JsonParser json, String text) throws IOException {
    while (json.nextToken() == JsonToken.VALUE_STRING) {
      if (json.getText().equals(text)) {
        return true;
      }
    }
    return false;
  }
}

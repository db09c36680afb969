package io.tallystick.account.guard;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.account.Documents;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.approval.ApprovalRules;
import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import io.tallystick.protocol.policy.WindowLimit;
import io.tallystick.settlement.Annotations;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes JSON documents about a guarded account: its policy, the usage of its windows, and waiting
 * requests.
 */
public final class GuardDocument {
  /**
   * Maximum size of the waiting requests in a response, which must fit into a message between
   * nodes.
   */
  static final int PAGE_BYTES_MAX = 96 << 10;

  private GuardDocument() {}

  /**
   * The complete document of an account.
   *
   * @param node the node of its actor
   * @param isLost whether the journal lacks the policy that the ledger knows of
   */
  static byte[] all(
      Id account,
      int node,
      GuardState state,
      boolean isLost,
      long incarnation,
      WindowUse use,
      ApproverKeys approvers,
      long now) {
    return Documents.of(
        json -> {
          json.writeStringField("account", account.toText());
          json.writeNumberField("node", node);
          json.writeNumberField("version", state.version());
          if (state.policy().isPresent()) {
            policy(json, state.policy().get());
            used(json, state.policy().get(), incarnation, use, now);
            retired(json, approvers.retired());
          }
          if (isLost) {
            json.writeBooleanField("lost", true);
          }
          List<Approval> all = inOrder(state, null);
          waiting(json, account, page(account, all, all.size(), approvers), approvers);
          json.writeNumberField("waiting_count", state.waiting().size());
        });
  }

  /**
   * Waiting requests after a position, oldest first.
   *
   * @param after position of the last one on the previous page; null for the first page
   * @param approver a key, to get only requests that it can approve; {@link Id#ZERO} for all
   * @param now ns since 1970; expired requests are omitted
   */
  static List<Approval> left(
      GuardState state, WaitingCursor after, Id approver, ApproverKeys approvers, long now) {
    return inOrder(state, after).stream()
        .filter(approval -> !approval.expired(now))
        .filter(approval -> approver.equals(Id.ZERO) || approvers.asks(approval, approver))
        .toList();
  }

  /**
   * A page of these requests: at least one, and more as long as they fit into {@link
   * #PAGE_BYTES_MAX}.
   */
  static byte[] waiting(Id account, List<Approval> left, int limit, ApproverKeys approvers) {
    List<Approval> page = page(account, left, limit, approvers);
    return Documents.of(
        json -> {
          json.writeStringField("account", account.toText());
          waiting(json, account, page, approvers);
          json.writeFieldName("cursor");
          if (page.size() < left.size()) {
            json.writeString(place(page.get(page.size() - 1)).text());
          } else {
            json.writeNull();
          }
        });
  }

  static WaitingCursor place(Approval approval) {
    return new WaitingCursor(approval.openedAt(), approval.what());
  }

  private static List<Approval> inOrder(GuardState state, WaitingCursor after) {
    return state.waiting().values().stream()
        .filter(approval -> after == null || place(approval).compareTo(after) > 0)
        .sorted(Comparator.comparing(GuardDocument::place))
        .toList();
  }

  /** The first requests that fit into a message between nodes. */
  private static List<Approval> page(
      Id account, List<Approval> all, int limit, ApproverKeys approvers) {
    int bytes = 0;
    int count = 0;
    while (count < Math.min(limit, all.size())) {
      bytes += one(account, all.get(count), approvers).length;
      if (count > 0 && bytes > PAGE_BYTES_MAX) {
        break;
      }
      count++;
    }
    return all.subList(0, count);
  }

  /** One waiting request. */
  static byte[] one(Id account, Approval approval, ApproverKeys approvers) {
    return Documents.of(json -> waiting(json, account, approval, approvers));
  }

  /** Document about a completed transfer. */
  static byte[] ended(Id what, TransferResult result) {
    return Documents.of(
        json -> {
          json.writeStringField("id", what.toText());
          json.writeStringField("state", Documents.stateOf(result));
          json.writeStringField("result", result.wireName());
        });
  }

  /** Document about a declined request. */
  static byte[] declined(GuardEvent.Declined declined) {
    return Documents.of(
        json -> {
          json.writeStringField("id", declined.what().toText());
          json.writeStringField("state", "declined");
          json.writeStringField("declined_by", KeyIds.text(declined.key()));
          json.writeStringField("declined_at", Documents.time(declined.at()));
        });
  }

  /** A policy with its digest, as in the document of its account. */
  public static byte[] of(Policy policy) {
    return Documents.of(json -> policy(json, policy));
  }

  private static void policy(JsonGenerator json, Policy policy) throws IOException {
    json.writeStringField("digest", HexFormat.of().formatHex(PolicyBytes.digest(policy)));
    json.writeObjectFieldStart("policy");
    json.writeBooleanField("frozen", policy.frozen());
    limit(json, "transfer_max", policy.transferMax());
    json.writeArrayFieldStart("windows");
    for (WindowLimit window : policy.windows()) {
      json.writeStartObject();
      json.writeNumberField("seconds", window.seconds());
      limit(json, "amount_max", window.amountMax());
      limit(json, "count_max", window.countMax());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("counterparties");
    for (Id id : policy.counterparties()) {
      json.writeString(id.toText());
    }
    json.writeEndArray();
    json.writeArrayFieldStart("approvers");
    for (Id id : policy.approvers()) {
      json.writeString(KeyIds.text(id));
    }
    json.writeEndArray();
    json.writeNumberField("approvals", policy.approvals());
    json.writeStringField("approvals_above", Long.toString(policy.approvalsAbove()));
    json.writeNumberField("approval_seconds", policy.approvalSeconds());
    json.writeNumberField("change_approvals", policy.changeApprovals());
    if (policy.distinctParticipants()) {
      json.writeBooleanField("distinct_participants", true);
    }
    if (!policy.keyNames().isEmpty()) {
      json.writeObjectFieldStart("key_names");
      for (Map.Entry<Id, String> one : policy.keyNames().entrySet()) {
        json.writeStringField(KeyIds.text(one.getKey()), one.getValue());
      }
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  private static void retired(JsonGenerator json, List<Id> keys) throws IOException {
    if (keys.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("retired_approvers");
    for (Id key : keys) {
      json.writeString(KeyIds.text(key));
    }
    json.writeEndArray();
  }

  private static void limit(JsonGenerator json, String name, long limit) throws IOException {
    if (limit != Policy.NO_LIMIT) {
      json.writeStringField(name, Long.toString(limit));
    }
  }

  private static void used(
      JsonGenerator json, Policy policy, long incarnation, WindowUse use, long now)
      throws IOException {
    if (incarnation == 0) {
      return;
    }
    json.writeNumberField("incarnation", incarnation);
    json.writeArrayFieldStart("used");
    for (WindowLimit window : policy.windows()) {
      WindowUse.Debits within = use.within(window, now);
      json.writeStartObject();
      json.writeNumberField("seconds", window.seconds());
      json.writeStringField("amount", Long.toString(within.amount()));
      json.writeStringField("count", Long.toString(within.count()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void waiting(
      JsonGenerator json, Id account, Collection<Approval> all, ApproverKeys approvers)
      throws IOException {
    json.writeArrayFieldStart("waiting");
    for (Approval approval : all) {
      json.writeStartObject();
      waiting(json, account, approval, approvers);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void waiting(JsonGenerator json, Id account, Approval a, ApproverKeys approvers)
      throws IOException {
    request(json, account, a, "waiting", approvers);
    json.writeNumberField("approvals_counted", approvers.counted(a));
  }

  private static Annotations annotations(Approval a) {
    int rows = a.subject().length / ChainSubject.ROW_BYTES;
    return Annotations.read(a.annotations(), 0, a.annotations().length, rows);
  }

  /** Writes a key's name, if the policy has one. */
  static void name(JsonGenerator json, String field, Id key, ApproverKeys approvers)
      throws IOException {
    Optional<String> name = approvers.nameOf(key);
    if (name.isPresent()) {
      json.writeStringField(field, name.get());
    }
  }

  /** The fields that waiting and past requests have in common. */
  static void request(
      JsonGenerator json, Id account, Approval a, String state, ApproverKeys approvers)
      throws IOException {
    json.writeStringField("id", a.what().toText());
    json.writeStringField("kind", a.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringField("state", state);
    if (a.kind() == Approval.Kind.CHAIN) {
      ChainDocument.legs(json, a.subject(), annotations(a));
    } else if (a.kind() == Approval.Kind.TRANSFER) {
      byte[] row = a.subject();
      json.writeStringField("debit_account_id", account.toText());
      json.writeStringField("credit_account_id", Chain.creditor(row, 0).toText());
      json.writeStringField("amount", Long.toUnsignedString(TransferRequest.amount(row, 0)));
      json.writeNumberField("code", TransferRequest.code(row, 0));
      ChainDocument.terms(json, row, 0);
      ChainDocument.annotations(json, annotations(a), 0);
    } else if (!a.maker().equals(Id.ZERO)) {
      json.writeStringField("proposed_by", KeyIds.text(a.maker()));
    }
    Optional<MemberDirectory.Holder> maker = approvers.maker(a);
    if (maker.isPresent()) {
      json.writeStringField("requester", maker.get().participant().code());
      json.writeStringField("requester_key", KeyIds.text(maker.get().key().id()));
      name(json, "requester_name", maker.get().key().id(), approvers);
    }
    json.writeNumberField("approvals_needed", a.needed());
    json.writeStringField("opened_at", Documents.time(a.openedAt()));
    json.writeStringField("expires_at", Documents.time(a.expiresAt()));
    json.writeStringField(
        "statement", Base64.getEncoder().encodeToString(ApprovalRules.statement(account, a)));
    json.writeArrayFieldStart("approved");
    for (Approval.Signed signed : a.signed()) {
      json.writeStartObject();
      json.writeStringField("key", KeyIds.text(signed.key()));
      name(json, "key_name", signed.key(), approvers);
      json.writeStringField("at", Documents.time(signed.at()));
      json.writeStringField("public_key", Base64.getEncoder().encodeToString(signed.publicKey()));
      json.writeStringField("signature", Base64.getEncoder().encodeToString(signed.signature()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}

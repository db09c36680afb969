package io.tallystick.account.guard;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.account.Documents;
import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Approval;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Writes the JSON document of an account's past requests. */
final class PastDocument {
  private PastDocument() {}

  /**
   * A page of these requests: at least one, and more as long as they fit into {@link
   * GuardDocument#PAGE_BYTES_MAX}.
   */
  static byte[] page(Id account, List<GuardEvent.Past> left, int limit, ApproverKeys approvers) {
    List<String> page = new ArrayList<>();
    int bytes = 0;
    for (GuardEvent.Past past : left.subList(0, Math.min(limit, left.size()))) {
      byte[] one = Documents.of(json -> write(json, account, past, approvers));
      bytes += one.length;
      if (!page.isEmpty() && bytes > GuardDocument.PAGE_BYTES_MAX) {
        break;
      }
      page.add(new String(one, StandardCharsets.UTF_8));
    }
    boolean isLast = page.size() == left.size();
    return Documents.of(
        json -> {
          json.writeStringField("account", account.toText());
          json.writeArrayFieldStart("waiting");
          json.writeEndArray();
          json.writeArrayFieldStart("ended");
          for (String one : page) {
            json.writeRawValue(one);
          }
          json.writeEndArray();
          json.writeStringField(
              "cursor", isLast ? null : PastRequests.place(left.get(page.size() - 1)).text());
        });
  }

  private static void write(
      JsonGenerator json, Id account, GuardEvent.Past past, ApproverKeys approvers)
      throws IOException {
    Approval request = past.request();
    if (past.end() instanceof GuardEvent.Declined declined) {
      GuardDocument.request(json, account, request, "declined", approvers);
      json.writeStringField("declined_by", KeyIds.text(declined.key()));
      GuardDocument.name(json, "declined_by_name", declined.key(), approvers);
      json.writeStringField("declined_at", Documents.time(declined.at()));
      json.writeStringField("reason", declined.reason());
    } else if (past.end() instanceof GuardEvent.Ended ended) {
      GuardDocument.request(json, account, request, state(request, ended), approvers);
      if (ended.how() == GuardEvent.End.SETTLED && request.kind() != Approval.Kind.POLICY) {
        json.writeStringField("result", TransferResult.of(ended.detail()).wireName());
      }
    }
  }

  private static String state(Approval request, GuardEvent.Ended ended) {
    return switch (ended.how()) {
      case SETTLED ->
          request.kind() == Approval.Kind.POLICY
                  || Documents.hasSettled(TransferResult.of(ended.detail()))
              ? "settled"
              : "refused";
      case EXPIRED -> "expired";
      case REFUSED -> "refused";
      case NOT_NEEDED -> "not_needed";
    };
  }
}

package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.tables.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** Shows policies of guarded accounts and waiting requests. */
public final class PolicyView {
  private final Ledgers ledgers;

  /**
   * @param ledgers supply the decimal places; amounts in other ledgers are shown in minor units
   */
  public PolicyView(Ledgers ledgers) {
    this.ledgers = ledgers;
  }

  /** Prints an account's policy and waiting requests. */
  public void print(JsonNode document, PrintWriter out) {
    facts(document, ledgers.ofAccount(Json.text(document, "account"))).print(out);
    JsonNode waiting = document.path("waiting");
    if (!waiting.isEmpty()) {
      out.println();
      list(waiting).print(out);
    }
  }

  private static TextTable facts(JsonNode document, LedgerInfo ledger) {
    JsonNode policy = document.path("policy");
    TextTable table = TextTable.facts().fact("version", document.path("version").asLong());
    if (policy.isMissingNode()) {
      return table.fact("policy", "none: debits are refused");
    }
    table
        .fact("frozen", policy.path("frozen").asBoolean() ? "yes" : null)
        .fact("per transfer", amount(policy, "transfer_max", ledger));
    int i = 0;
    for (JsonNode window : policy.path("windows")) {
      JsonNode used = document.path("used").path(i++);
      table.fact(
          "within " + window.path("seconds").asLong() + " s",
          "amount "
              + (used.has("amount") ? amount(used, "amount", ledger) : "?")
              + " of "
              + amount(window, "amount_max", ledger)
              + ", count "
              + used.path("count").asText("?")
              + " of "
              + window.path("count_max").asText("any"));
    }
    return table
        .fact("counterparties", texts(policy, "counterparties"))
        .fact("approvers", texts(policy, "approvers"))
        .fact("names", policy.has("key_names") ? names(policy.path("key_names")) : null)
        .fact(
            "approvals",
            policy.path("approvals").asInt() == 0
                ? "none required"
                : policy.path("approvals").asInt()
                    + " above "
                    + amount(policy, "approvals_above", ledger))
        .fact(
            "counted",
            policy.path("distinct_participants").asBoolean() ? "once per participant" : null)
        .fact("policy changes", approvals(policy.path("change_approvals").asInt()));
  }

  /** Such as {@code 1 approval}. */
  static String approvals(int count) {
    return count + (count == 1 ? " approval" : " approvals");
  }

  private static String amount(JsonNode node, String field, LedgerInfo ledger) {
    return node.has(field) ? ledger.amountWithCode(node.get(field).asText()) : "any";
  }

  private static String names(JsonNode byKey) {
    return byKey.properties().stream()
        .map(one -> one.getValue().asText() + '=' + one.getKey())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String texts(JsonNode policy, String field) {
    List<String> all = Json.texts(policy, field);
    return all.isEmpty() ? "any" : String.join(", ", all);
  }

  /** Waiting requests, one per line. */
  public TextTable list(JsonNode waiting) {
    Columns columns =
        new Columns()
            .text("waits", "id")
            .text("kind", "kind")
            .add(">amount", one -> RequestNotes.title(one).isPresent() ? "" : size(one))
            .add(">approved", PolicyView::approved)
            .text("expires", "expires_at");
    if (waiting.valueStream().anyMatch(one -> RequestNotes.title(one).isPresent())) {
      columns.add("request", one -> RequestNotes.title(one).orElse(""));
    }
    return columns.of(waiting);
  }

  private String size(JsonNode one) {
    return one.has("legs") ? one.get("legs").size() + " legs" : amount(one);
  }

  /** The amount of a waiting transfer, in the ledger that is signed; empty for other requests. */
  private String amount(JsonNode one) {
    if (!one.has("amount")) {
      return "";
    }
    int ledger = TransferRequest.ledger(ApprovalStatement.of(one).subject(), 0);
    return ledgers.ofNumber(ledger).amountWithCode(one.get("amount").asText());
  }

  private static String approved(JsonNode one) {
    return one.path("approvals_counted").asInt() + " of " + one.path("approvals_needed").asInt();
  }

  /** A waiting request, or its result. */
  public TextTable waiting(JsonNode one) {
    TextTable table = TextTable.facts();
    if (one.has("policy")) {
      return table.fact("state", "the policy is set").fact("version", one.path("version").asLong());
    }
    table.fact("id", Json.text(one, "id")).fact("state", Json.text(one, "state"));
    if (one.has("result")) {
      return table.fact("result", one.get("result").asText());
    }
    if (one.has("accounts") || one.has("declined_by")) {
      return table;
    }
    return table
        .fact("amount", amount(one))
        .fact("approved", approved(one))
        .fact("expires", Json.text(one, "expires_at"));
  }
}

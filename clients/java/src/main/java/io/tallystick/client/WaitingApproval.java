package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Transfers that settle after the required approvals. {@link LedgerClient#states} reports what
 * became of them.
 *
 * @param id the transfer's id, or a number derived from the chain
 * @param accounts the guarded accounts whose policies require approvals
 */
public record WaitingApproval(String id, List<At> accounts) implements JsonRecord {
  /**
   * Approvals for one account.
   *
   * @param account its name
   * @param needed number of approvals that its policy requires
   * @param approved number of approvals received
   * @param expiresAt expiry of the approvals, RFC 3339
   */
  public record At(String account, int needed, int approved, String expiresAt)
      implements JsonRecord {
    @Override
    public Map<String, Object> toJson() {
      return new JsonFields()
          .text("account", account)
          .value("approvals_needed", needed)
          .value("approvals_counted", approved)
          .text("expires_at", expiresAt);
    }

    private static At of(JsonNode json) {
      return new At(
          Json.text(json, "account"),
          json.path("approvals_needed").asInt(),
          json.path("approvals_counted").asInt(json.path("approved").asInt()),
          Json.text(json, "expires_at"));
    }
  }

  public WaitingApproval {
    accounts = List.copyOf(accounts);
  }

  static WaitingApproval of(JsonNode json) {
    List<At> accounts = new ArrayList<>();
    if (json.path("accounts").isArray()) {
      json.path("accounts").forEach(account -> accounts.add(At.of(account)));
    } else {
      accounts.add(At.of(json));
    }
    return new WaitingApproval(Json.text(json, "id"), accounts);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().text("id", id).list("accounts", accounts);
  }
}

package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.account.guard.GuardDocument;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;

/** Adds the proposed policy to JSON output, decoded from the bytes to be signed. */
public final class ProposedPolicy {
  private ProposedPolicy() {}

  /**
   * Adds the field {@code proposed} with {@code version}, {@code digest} and {@code policy} if the
   * statement covers a policy; returns the same document.
   */
  public static JsonNode addTo(JsonNode document, ApprovalStatement statement) {
    if (statement.isOfPolicy() && document instanceof ObjectNode object) {
      ObjectNode proposed = object.putObject("proposed").put("version", statement.policyVersion());
      Json.parseOrNull(GuardDocument.of(statement.policy()))
          .properties()
          .forEach(field -> proposed.set(field.getKey(), field.getValue()));
    }
    return document;
  }

  /** Does this for each waiting request. */
  public static void addToAll(JsonNode waiting) {
    waiting.forEach(one -> addTo(one, ApprovalStatement.of(one)));
  }
}

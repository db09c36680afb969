package io.tallystick.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns clients/cases/results.yaml into cases in which the proxy gives a retry each result. */
final class ResultCases {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private ResultCases() {}

  /**
   * @param kind {@code transfers} or {@code accounts}
   */
  static JsonNode of(JsonNode table, String kind) {
    ObjectNode one = JSON.objectNode().put("name", "results of " + kind + " after a lost attempt");
    ArrayNode steps = one.putArray("steps");
    List<String> finals = new ArrayList<>();
    for (Map.Entry<String, JsonNode> row : table.required(kind).properties()) {
      if (row.getValue().asText().equals("final")) {
        finals.add(row.getKey());
      } else {
        ObjectNode step = retried(kind, List.of("created", row.getKey()));
        step.putObject("fails")
            .put("kind", "OutcomeUnknown")
            .putObject("refusal")
            .put("result", row.getKey());
        steps.add(step);
      }
    }
    ObjectNode step = retried(kind, finals);
    ArrayNode rows = step.putObject("returns").putArray("rows");
    finals.forEach(result -> rows.addObject().put("result", result));
    steps.add(step);
    return one;
  }

  private static ObjectNode retried(String kind, List<String> results) {
    ObjectNode step = JSON.objectNode().put("retry", 60).put("requests", 2);
    step.put("call", kind.equals("transfers") ? "submit" : "create_accounts");
    ObjectNode given = step.putObject("with");
    ArrayNode response = JSON.arrayNode();
    for (String result : results) {
      given.withArrayProperty("ids").add(result);
      given.withArrayProperty("rows").addObject().put("id", result).put("amount", 1);
      response.addObject().put("id", result).put("result", result);
    }
    ArrayNode proxy = step.putArray("proxy");
    proxy.addObject().put("status", 504).put("body", "<html>");
    proxy.addObject().put("status", 200).put("body", response.toString());
    return step;
  }
}

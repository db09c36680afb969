package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks up the outcome of many ids with few requests, without settling anything or using up ids: a
 * row with only an id violates a rule that does not use it up, and a used id is reported first.
 */
public final class KnownIds {
  private static final String NOT_IN_SCOPE = "id_not_in_scope";

  private final ApiClient api;
  private final Retries retries;
  private final String path;
  private final boolean transfers;

  private KnownIds(ApiClient api, Retries retries, String path, boolean transfers) {
    this.api = api;
    this.retries = retries;
    this.path = path;
    this.transfers = transfers;
  }

  static KnownIds ofAccounts(ApiClient api, Retries retries) {
    return new KnownIds(api, retries, "/v1/accounts", false);
  }

  static KnownIds ofTransfers(ApiClient api, Retries retries) {
    return new KnownIds(api, retries, "/v1/transfers", true);
  }

  /** For each id, whether it has taken effect. */
  public List<Boolean> areThere(List<String> ids) {
    return results(ids).stream().map(result -> result.startsWith(RowResult.EXISTS)).toList();
  }

  /** For each id, whether it has taken effect or a refusal has used it up. */
  public List<Boolean> areUsed(List<String> ids) {
    return results(ids).stream()
        .map(
            result ->
                result.startsWith(RowResult.EXISTS) || result.equals(RowResult.ID_ALREADY_FAILED))
        .toList();
  }

  /** For each internal id, whether nothing visible to the caller has it. */
  public List<Boolean> areUnknown(List<String> ids) {
    return results(ids).stream().map(NOT_IN_SCOPE::equals).toList();
  }

  /** The ledger's result for each id: {@code exists…}, {@code id_already_failed} or another. */
  public List<String> results(List<String> ids) {
    return answers(ids, "result");
  }

  /** For each id used up by a refusal, the result of that refusal; otherwise empty. */
  public List<String> firstResults(List<String> ids) {
    return answers(ids, "first_result");
  }

  private List<String> answers(List<String> ids, String field) {
    List<String> results = new ArrayList<>(ids.size());
    for (int from = 0; from < ids.size(); from += LedgerClient.ROWS_MAX) {
      List<String> some = ids.subList(from, Math.min(ids.size(), from + LedgerClient.ROWS_MAX));
      ArrayNode rows = JsonNodeFactory.instance.arrayNode(some.size());
      some.forEach(id -> rows.add(row(id)));
      JsonNode answer = retries.run(() -> api.ask(path, rows));
      Checks.equal(answer.size(), some.size(), "rows of the answer");
      answer.forEach(row -> results.add(Json.text(row, field)));
    }
    return results;
  }

  private ObjectNode row(String id) {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("id", id).put("ledger", 0).put("code", 0);
    return transfers
        ? row.put("debit_account_id", 0).put("credit_account_id", 0).put("amount", 0)
        : row;
  }
}

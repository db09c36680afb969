package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.List;

/** Reads the states of submitted transfers, or abandons their ids. */
final class TransferStates {
  private final ApiClient api;
  private final Retries retries;

  TransferStates(ApiClient api, Retries retries) {
    this.api = api;
    this.retries = retries;
  }

  List<TransferState> read(List<Transfer> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    JsonNode body = body(rows);
    return states(retries.run(() -> api.ask("/v1/transfers/state", body)), rows.size());
  }

  List<TransferState> abandon(List<Transfer> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    JsonNode response = api.deliver("/v1/transfers/abandon", body(rows)).response();
    return Outcomes.afterSubmission(() -> states(response, rows.size()));
  }

  private static JsonNode body(List<Transfer> rows) {
    Submitter.checkRows(rows.size());
    return Json.parseOrNull(TransferJson.transfers(rows));
  }

  private static List<TransferState> states(JsonNode response, int rows) {
    Checks.equal(response.size(), rows, "rows of the response");
    List<TransferState> states = new ArrayList<>(rows);
    response.forEach(row -> states.add(TransferState.of(row)));
    return states;
  }
}

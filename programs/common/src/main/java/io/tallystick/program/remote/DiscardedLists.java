package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.Pages;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code GET /v1/discarded}. */
final class DiscardedLists {
  private DiscardedLists() {}

  static SortedMap<Long, List<Settled>> read(ApiClient api) {
    List<JsonNode> pages = new ArrayList<>();
    Pages.from(api, "/v1/discarded", "", pages::add);
    SortedMap<Long, List<Settled>> lists = new TreeMap<>();
    // Behind a gateway, a later page may have come from a node without the list.
    if (pages.stream().map(page -> page.path("epochs")).distinct().count() != 1) {
      return lists;
    }
    pages.get(0).path("epochs").forEach(epoch -> lists.put(epoch.asLong(), new ArrayList<>()));
    for (JsonNode page : pages) {
      page.path("transfers")
          .forEach(row -> lists.get(row.path("epoch").asLong()).add(settled(row)));
    }
    return lists;
  }

  private static Settled settled(JsonNode row) {
    return new Settled(
        PublicId.NONE,
        row.path("code").asInt(),
        new Movement(
            Json.text(row, "debit_account_id"),
            Json.text(row, "credit_account_id"),
            Json.number(row, "amount"),
            Json.text(row, "ledger")),
        new UserData(Id.parse(Json.text(row, "user_data_128"), Id.OPERATOR), 0, 0),
        Json.text(row, "note"),
        Json.number(row, "timestamp"));
  }
}

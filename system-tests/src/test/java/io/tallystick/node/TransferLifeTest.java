package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real node's responses about holds, linked transfers, and accounts found by the start of their
 * name.
 */
@Tag("ci")
final class TransferLifeTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ROW =
      "{\"id\":\"%s\",\"debit_account_id\":\"card:1\",\"credit_account_id\":\"shop:7\",\"amount\":\"50\","
          + "\"ledger\":\"EUR\",\"code\":1,\"flags\":[%s]}";

  @TempDir static Path data;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    node = NodeFixture.start(data, NodeFixture.settings(64));
    post("/v1/ledgers", "{\"code\":\"EUR\"}");
    post(
        "/v1/accounts",
        """
        [{"id":"card:1","ledger":"EUR","code":1}, {"id":"card:10","ledger":"EUR","code":1},
         {"id":"shop:7","ledger":"EUR","code":2}, {"id":"17","ledger":"EUR","code":2},
         {"id":"Čerpací:1","ledger":"EUR","code":2}]""");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_hold_names_what_ended_it() throws Exception {
    post("/v1/transfers", ROW.formatted("hold-1", "\"pending\""));
    assertThat(get("/v1/transfers/hold-1").has("resolved_by")).isFalse();
    post(
        "/v1/transfers",
        """
        {"id":"capture-1","pending_id":"hold-1","amount":"30","flags":["post_pending_transfer"]}""");
    JsonNode hold = get("/v1/transfers/hold-1");
    assertThat(hold.get("pending_state").asText()).isEqualTo("posted");
    assertThat(hold.get("resolved_by").get("name").asText()).isEqualTo("capture-1");
    assertThat(hold.get("resolved_by").get("amount").asText()).isEqualTo("30");
  }

  @Test
  void linked_transfers_are_found_from_each_of_them_and_no_neighbour_is() throws Exception {
    post(
        "/v1/transfers",
        "["
            + String.join(
                ",",
                ROW.formatted("alone-1", ""),
                ROW.formatted("leg-1", "\"linked\""),
                ROW.formatted("leg-2", "\"linked\""),
                ROW.formatted("leg-3", ""),
                ROW.formatted("other-1", "\"linked\""),
                ROW.formatted("other-2", ""))
            + "]");
    for (String leg : new String[] {"leg-1", "leg-2", "leg-3"}) {
      assertThat(names(get("/v1/transfers/" + leg + "/chain"), "transfers", "name"))
          .containsExactly("leg-1", "leg-2", "leg-3");
    }
    assertThat(names(get("/v1/transfers/alone-1/chain"), "transfers", "name"))
        .containsExactly("alone-1");
    JsonNode first = get("/v1/transfers/leg-3/chain?limit=2");
    assertThat(names(first, "transfers", "name")).containsExactly("leg-1", "leg-2");
    JsonNode rest = get("/v1/transfers/leg-3/chain?cursor=" + first.get("cursor").asText());
    assertThat(names(rest, "transfers", "name")).containsExactly("leg-3");
    assertThat(rest.get("cursor").isNull()).isTrue();
  }

  @Test
  void accounts_are_found_by_how_their_names_begin() throws Exception {
    assertThat(accounts("card:1")).containsExactly("card:1", "card:10");
    assertThat(accounts("card:10")).containsExactly("card:10");
    assertThat(accounts("%C4%8Cerp")).containsExactly("Čerpací:1");
    assertThat(accounts("Card")).isEmpty();
    assertThat(accounts("1")).isEmpty();
    assertThat(get("/v1/accounts?name_prefix=" + "x".repeat(65)).get("code").asText())
        .isEqualTo("parameter_malformed");
  }

  private static Iterable<String> accounts(String prefix) throws Exception {
    return names(get("/v1/accounts?name_prefix=" + prefix), "accounts", "id");
  }

  private static Iterable<String> names(JsonNode page, String rows, String field) {
    return page.get(rows).findValuesAsText(field);
  }

  private static JsonNode get(String path) throws Exception {
    return send(HttpRequest.newBuilder(URI.create(node.url() + path)));
  }

  private static void post(String path, String body) throws Exception {
    JsonNode answer =
        send(
            HttpRequest.newBuilder(URI.create(node.url() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    assertThat(answer.findValuesAsText("result")).isNotEmpty().containsOnly("created");
  }

  private static JsonNode send(HttpRequest.Builder request) throws Exception {
    return JSON.readTree(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
  }
}

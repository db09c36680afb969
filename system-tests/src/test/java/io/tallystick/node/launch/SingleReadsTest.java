package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.cli.Main;
import io.tallystick.node.NodeFixture;
import io.tallystick.options.Console;
import io.tallystick.system.TestNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Responses of a real node about a single transfer or account. */
@Tag("ci")
class SingleReadsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path data;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = NodeFixture.start(data, NodeFixture.settings(64));
    NodeFixture.begin(node.url());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static JsonNode send(HttpRequest.Builder request, int status) throws Exception {
    HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    return JSON.readTree(answer.body());
  }

  private JsonNode get(String path, int status) throws Exception {
    return send(HttpRequest.newBuilder(node.url().resolve(path)), status);
  }

  private void settle(String fields) throws Exception {
    URI transfers = node.url().resolve("/v1/transfers");
    JsonNode answer =
        send(
            HttpRequest.newBuilder(transfers)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{" + fields + "}")),
            200);
    assertThat(answer.get("result").asText()).isEqualTo("created");
  }

  private void hold(String id, int timeoutSeconds) throws Exception {
    settle(
        """
        "id":"%s","debit_account_id":"alice","credit_account_id":"bob","amount":"5","ledger":"EUR",
        "code":1,"flags":["pending"],"timeout":%d"""
            .formatted(id, timeoutSeconds));
  }

  private String state(String id) throws Exception {
    return get("/v1/transfers/" + id, 200).path("pending_state").asText("none");
  }

  /** Output of {@code ./tallystick transfer show ID}. */
  private String shown(String id, String... more) {
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out), false);
    List<String> command =
        new ArrayList<>(List.of("transfer", "show", id, "--url", node.url().toString()));
    command.addAll(List.of(more));
    new Main(console, EmbeddedLauncher::new).run(command.toArray(String[]::new));
    return out.toString();
  }

  @Test
  void aTransfersReceiptHolds() throws Exception {
    hold("held", 0);
    settle("\"id\":\"post\",\"pending_id\":\"held\",\"flags\":[\"post_pending_transfer\"]");
    for (String id : new String[] {"held", "post"}) {
      assertThat(shown(id, "--proof")).contains("valid: verified here, from the bytes");
    }
  }

  @Test
  void aPendingTransferSaysWhatBecameOfIt() throws Exception {
    for (String id : new String[] {"open", "posted", "voided"}) {
      hold(id, 0);
      assertThat(state(id)).isEqualTo("open");
    }
    hold("expired", 1);
    settle(
        "\"id\":\"post\",\"pending_id\":\"posted\",\"amount\":\"2\",\"flags\":[\"post_pending_transfer\"]");
    settle("\"id\":\"void\",\"pending_id\":\"voided\",\"flags\":[\"void_pending_transfer\"]");
    assertThat(state("open")).isEqualTo("open");
    assertThat(state("posted")).isEqualTo("posted");
    assertThat(state("voided")).isEqualTo("voided");
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> state("expired").equals("expired"));
    assertThat(state("post")).isEqualTo("none");
    assertThat(shown("posted")).containsPattern("pending state +posted");
    assertThat(shown("post")).doesNotContain("pending state");
    assertThat(get("/v1/transfers", 200).findValues("pending_state")).isEmpty();
  }

  @Test
  void ofATimeBeforeItsCreationAnAccountIsNotSaidToBeUnknown() throws Exception {
    JsonNode before = get("/v1/accounts/alice?at=2001-02-03T04:05:06Z", 404);
    assertThat(before.get("code").asText()).isEqualTo("account_not_found");
    assertThat(before.get("detail").asText())
        .startsWith("Account alice did not exist at 2001-02-03T04:05:06Z");
    long seconds = System.currentTimeMillis() / 1_000;
    for (String at : new String[] {"" + seconds, seconds + "000", seconds + "000000"}) {
      JsonNode refused = get("/v1/accounts/alice?at=" + at, 400);
      assertThat(refused.get("code").asText()).isEqualTo("time_malformed");
      assertThat(refused.get("detail").asText()).contains("nanoseconds since 1970", "seconds");
    }
    assertThat(get("/v1/accounts/alice?at=" + (seconds + 3_600) + "000000000", 200).get("id"))
        .hasToString("\"alice\"");
  }

  @Test
  void aCursorOpensNoOtherAccountsBalances() throws Exception {
    for (String id : new String[] {"mine", "theirs"}) {
      NodeFixture.post(
          node.url(),
          "/v1/accounts",
          "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"history\"]}".formatted(id));
      for (int n = 0; n < 3; n++) {
        settle(
            """
            "id":"%s-%d","debit_account_id":"alice","credit_account_id":"%1$s","amount":"7",
            "ledger":"EUR","code":1"""
                .formatted(id, n));
      }
    }
    String next = get("/v1/accounts/theirs/balances?limit=1", 200).get("cursor").asText();
    assertThat(get("/v1/accounts/theirs/balances?cursor=" + next, 200).get("balances")).hasSize(2);
    JsonNode refused = get("/v1/accounts/mine/balances?cursor=" + next, 400);
    assertThat(refused.get("code").asText()).isEqualTo("cursor_invalid");
  }
}

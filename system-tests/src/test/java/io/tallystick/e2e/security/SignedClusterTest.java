package io.tallystick.e2e.security;

import static io.tallystick.system.SignedClient.code;
import static io.tallystick.system.SignedClient.json;
import static io.tallystick.system.SignedClient.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes that require signed requests; keys are part of the replicated state. */
@Tag("cluster")
class SignedClusterTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String LEAD = "/v1/cluster/leader";

  @TempDir Path folder;

  @Test
  void aKeyThatOneNodeTookWorksOnTheOthersAtOnceAndEndsOnAll() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestCluster cluster = TestCluster.embed(folder, 3, (number, node) -> node.signed(root))) {
      List<SignedClient> operators = operators(cluster, root);
      assertThat(
              operators
                  .get(0)
                  .result(
                      "/v1/participants",
                      "{\"code\":\"p\",\"name\":\"P\",\"roles\":[\"submit\",\"read\"]}"))
          .isEqualTo("created");
      for (int by = 0; by < operators.size(); by++) {
        addUseAndRevoke(operators, by);
      }
      assertThat(heads(operators)).hasSize(3);
      Awaitility.await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> Collections.frequency(heads(operators), heads(operators).get(0)) == 3);
      replayALeadersChange(cluster, root);
    }
  }

  @Test
  void everyNodeShowsTheMetricsThatAreDocumentedAndCountsOpenPendingTransfers() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestCluster cluster = TestCluster.embed(folder, 3, (number, node) -> node.signed(root))) {
      List<SignedClient> operators = operators(cluster, root);
      for (String account : List.of("from", "to")) {
        assertThat(
                operators
                    .get(0)
                    .result(
                        "/v1/accounts",
                        "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}".formatted(account)))
            .isEqualTo("created");
      }
      assertThat(
              operators
                  .get(0)
                  .result(
                      "/v1/transfers",
                      """
                      {"id":"held","debit_account_id":"from","credit_account_id":"to","amount":"1",
                       "ledger":"EUR","code":1,"flags":["pending"]}\
                      """))
          .isEqualTo("created");
      List<String> documented = documentedMetrics();
      assertThat(documented).hasSizeGreaterThan(15);
      for (SignedClient operator : operators) {
        // Problems are counted by code, from the first one on.
        assertThat(operator.get("/v1/accounts/none").statusCode()).isEqualTo(404);
        Awaitility.await()
            .atMost(PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(operator.get("/metrics").body().lines())
                        .contains("tallystick_pending_transfers 1.0"));
        assertThat(json(operator.get("/v1/transfers/held")).path("key").asText())
            .isEqualTo(KeyIds.text(root.id()));
        assertThat(operator.get("/metrics").body())
            .contains(documented.stream().map("\n# TYPE %s "::formatted).toList());
      }
    }
  }

  /** Names in the table of docs/reference/metrics.md. */
  private static List<String> documentedMetrics() throws Exception {
    String page = Files.readString(Path.of("../docs/reference/metrics.md"));
    int from = page.indexOf("## Metrics worth an alert");
    return Pattern.compile("`(tallystick_[a-z_]+)")
        .matcher(page.substring(from, page.indexOf("\n## ", from)))
        .results()
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  /** A client of the first operator for each node, once all nodes accept its requests. */
  private static List<SignedClient> operators(TestCluster cluster, SigningKey root) {
    List<SignedClient> operators = new ArrayList<>();
    cluster.nodes().values().forEach(n -> operators.add(new SignedClient(n.url(), root)));
    // Any node, leader or follower, accepts the first operator's requests once it exists.
    for (SignedClient operator : operators) {
      Awaitility.await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(
              () ->
                  List.of("created", "exists")
                      .contains(operator.result("/v1/ledgers", "{\"code\":\"EUR\"}")));
    }
    return operators;
  }

  /**
   * Sends a signed change of the leader again, to every node, after the first node has answered.
   */
  private static void replayALeadersChange(TestCluster cluster, SigningKey root) throws Exception {
    SignedClient operator = new SignedClient(cluster.nodes().get(1).url(), root);
    JsonNode view = json(operator.get("/v1/cluster"));
    int before = view.path("leader").asInt();
    int next = before == 1 ? 2 : 1;
    String unnamed = "{\"node\":" + next + "}";
    assertThat(code(operator.post(LEAD, unnamed))).isEqualTo("400 field_missing");
    byte[] body = version(next, view).getBytes(StandardCharsets.UTF_8);
    Map<String, String> headers = operator.signer().sign("POST", LEAD, body, body.length);
    assertThat(send(operator.url(), "POST", LEAD, "application/json", body, headers).statusCode())
        .isEqualTo(200);
    Awaitility.await().atMost(PATIENCE).until(() -> leader(operator) == next);
    // Reverses the change, so that repeating the old one would have an effect.
    String back = version(before, json(operator.get("/v1/cluster")));
    assertThat(operator.post(LEAD, back).statusCode()).isEqualTo(200);
    Awaitility.await().atMost(PATIENCE).until(() -> leader(operator) == before);
    for (TestNode node : cluster.nodes().values()) {
      assertThat(code(send(node.url(), "POST", LEAD, "application/json", body, headers)))
          .isEqualTo("422 version_conflict");
    }
    assertThat(leader(operator)).isEqualTo(before);
    String remove = "/v1/cluster/members/" + next;
    assertThat(
            code(
                send(
                    operator.url(),
                    "DELETE",
                    remove,
                    null,
                    null,
                    operator.signer().sign("DELETE", remove))))
        .isEqualTo("400 field_missing");
  }

  private static String version(int node, JsonNode view) {
    return "{\"node\":%d,\"version\":\"%s\"}".formatted(node, view.path("version").asText());
  }

  private static int leader(SignedClient operator) throws Exception {
    return json(operator.get("/v1/cluster")).path("leader").asInt();
  }

  private static void addUseAndRevoke(List<SignedClient> operators, int by) throws Exception {
    SigningKey key = SigningKey.generate();
    SignedClient operator = operators.get(by);
    String keys = "/v1/participants/p/keys";
    assertThat(
            operator.result(
                keys,
                "{\"public_key\":\"%s\",\"roles\":[\"submit\",\"read\"]}"
                    .formatted(PublicKeyText.write(key.publicKey()))))
        .isEqualTo("created");
    for (int at = 0; at < operators.size(); at++) {
      SignedClient client = new SignedClient(operators.get(at).url(), key);
      String account = "a-" + by + "-" + at;
      assertThat(
              client.result(
                  "/v1/accounts",
                  "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}".formatted(account)))
          .isEqualTo("created");
      assertThat(json(client.get("/v1/accounts/" + account)).path("owner").asText()).isEqualTo("p");
    }
    SignedClient elsewhere = operators.get((by + 1) % operators.size());
    assertThat(
            elsewhere.result(
                keys, "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(key.id()))))
        .isEqualTo("created");
    for (SignedClient each : operators) {
      // Refused at the node if it already knows the request, otherwise by the ledger; never
      // accepted.
      assertThat(
              new SignedClient(each.url(), key)
                  .result("/v1/accounts", "{\"id\":\"late\",\"ledger\":\"EUR\",\"code\":1}"))
          .isIn("401 key_revoked", "403 submitter_not_authorised");
    }
  }

  private static List<String> heads(List<SignedClient> operators) throws Exception {
    List<String> heads = new ArrayList<>();
    for (SignedClient operator : operators) {
      var status = json(operator.get("/v1/status"));
      heads.add(status.path("sealed_height") + " " + status.path("sealed_hash"));
    }
    return heads;
  }
}

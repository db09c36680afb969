package io.tallystick.e2e.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.tallystick.api.SchemaCheck;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.system.TestNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The OpenAPI document describes a real node's responses about guarded accounts. */
@Tag("ci")
class GuardedDocumentsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ROW =
      """
      {"id":"%s","debit_account_id":"%s","credit_account_id":"shop","amount":"5","ledger":"EUR","code":1,"flags":[%s]}""";
  private static final String POLICY = "/v1/accounts/{id}/policy";
  private static final String APPROVALS = "/v1/accounts/{id}/approvals";
  private static final String APPROVAL = APPROVALS + "/{what}";

  @TempDir Path folder;
  private JsonNode document;

  /** Checks that a response has a documented status, and the schema for it. */
  private JsonNode fits(String method, String path, int status, HttpResponse<String> answer)
      throws Exception {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    JsonNode schema =
        document
            .path("paths")
            .path(path)
            .path(method)
            .path("responses")
            .path(Integer.toString(status))
            .at("/content/application~1json/schema");
    assertThat(schema.isMissingNode()).as(method + " " + path + " " + status).isFalse();
    JsonNode body = JSON.readTree(answer.body());
    assertThat(new SchemaCheck(document).check(schema, body, "")).as(answer.body()).isNull();
    return body;
  }

  private HttpResponse<String> approve(TestNode node, Approver alice, String account, JsonNode one)
      throws Exception {
    return vote(node, alice, account + "/approvals", one);
  }

  private HttpResponse<String> vote(TestNode node, Approver alice, String path, JsonNode one)
      throws Exception {
    byte[] statement = Base64.getDecoder().decode(one.path("statement").asText());
    byte[] signed = path.endsWith("declines") ? Approval.decline(statement) : statement;
    String signature = Base64.getEncoder().encodeToString(alice.key().sign(signed));
    return node.post(
        "/v1/accounts/" + path + "/" + one.path("id").asText(),
        "{\"key\":\"" + alice.id() + "\",\"signature\":\"" + signature + "\"}");
  }

  @Test
  void answersOfGuardedAccountsHaveTheirDescribedShapes() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("node")).embed()) {
      document = new ObjectMapper(new YAMLFactory()).readTree(node.get("/openapi.yaml").body());
      node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
      String accounts =
          """
          [{"id":"a","ledger":"EUR","code":1,"flags":["guarded"]},
           {"id":"b","ledger":"EUR","code":1,"flags":["guarded"]},
           {"id":"shop","ledger":"EUR","code":1}]""";
      assertThat(node.post("/v1/accounts", accounts).body()).contains("created");
      fits("get", POLICY, 200, node.get("/v1/accounts/a/policy"));
      Approver alice = Approver.on(node, folder);
      String policy =
          """
          {"version":%d,"transfer_max":80,"windows":[{"seconds":60,"amount_max":"70"}],"counterparties":["shop"],
           "approvers":["%s"],"approvals":1,"change_approvals":1}""";
      for (String account : new String[] {"a", "b"}) {
        String path = "/v1/accounts/" + account + "/policy";
        fits("post", POLICY, 200, node.post(path, policy.formatted(0, alice.id())));
      }
      JsonNode change =
          fits(
              "post",
              POLICY,
              202,
              node.post("/v1/accounts/a/policy", policy.formatted(1, alice.id())));
      String single = ROW.formatted("pay:1", "a", "").replace("{", "{\"note\":\"rent\",");
      JsonNode waits = fits("post", "/v1/transfers", 202, node.post("/v1/transfers", single));
      assertThat(waits.path("id").asText()).isEqualTo("pay:1");
      assertThat(waits.path("credit_account_id").asText()).isEqualTo("shop");
      String pair =
          "[" + ROW.formatted("1", "a", "\"linked\"") + "," + ROW.formatted("2", "b", "") + "]";
      JsonNode chain = fits("post", "/v1/transfers", 202, node.post("/v1/transfers", pair));
      assertThat(chain.path("accounts").findValuesAsText("account")).containsExactly("a", "b");
      JsonNode list = fits("get", APPROVALS, 200, node.get("/v1/accounts/a/approvals"));
      assertThat(list.path("waiting").findValuesAsText("kind"))
          .containsExactlyInAnyOrder("policy", "transfer", "chain");
      assertThat(list.path("account").asText()).isEqualTo("a");
      assertThat(list.findValuesAsText("debit_account_id")).containsExactly("a", "a", "b");
      assertThat(list.findValuesAsText("credit_account_id")).containsOnly("shop");
      JsonNode all = fits("get", "/v1/approvals", 200, node.get("/v1/approvals"));
      assertThat(all.path("accounts").findValuesAsText("account"))
          .containsExactlyInAnyOrder("a", "b");
      JsonNode shown = fits("get", POLICY, 200, node.get("/v1/accounts/a/policy"));
      assertThat(shown.path("account").asText()).isEqualTo("a");
      assertThat(shown.at("/policy/counterparties/0").asText()).isEqualTo("shop");
      JsonNode ofB = JSON.readTree(node.get("/v1/accounts/b/approvals").body());
      JsonNode chainAtA = list.path("waiting").get(2);
      fits("post", APPROVAL, 200, approve(node, alice, "a", waits));
      fits("post", APPROVAL, 202, approve(node, alice, "a", chainAtA));
      fits("post", APPROVAL, 200, approve(node, alice, "b", ofB.path("waiting").get(0)));
      fits("post", APPROVAL, 200, approve(node, alice, "a", change));
      JsonNode unwanted =
          JSON.readTree(node.post("/v1/transfers", ROW.formatted("3", "a", "")).body());
      assertThat(unwanted.path("names")).map(JsonNode::asText).containsExactly("a", "shop");
      fits(
          "post",
          "/v1/accounts/{id}/declines/{what}",
          200,
          vote(node, alice, "a/declines", unwanted));
      HttpResponse<String> past = node.get("/v1/accounts/a/approvals?state=ended");
      fits("get", "/v1/accounts/{id}/approvals", 200, past);
      assertThat(JSON.readTree(past.body()).path("ended"))
          .map(one -> one.path("kind").asText() + ' ' + one.path("state").asText())
          .startsWith("transfer declined")
          .contains("policy settled", "chain settled", "transfer settled");
    }
  }
}

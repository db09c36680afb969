package io.tallystick.e2e.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Euros against dollars on a real node, with two of three approvals required on each side. */
@Tag("ci")
class ApprovedExchangeTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PAIR =
      """
      [{"id":"%1$s:e","debit_account_id":"bank-a:eur","credit_account_id":"bank-b:eur","amount":"10000",
        "ledger":"EUR","code":7,"flags":["linked"]},
       {"id":"%1$s:d","debit_account_id":"bank-b:usd","credit_account_id":"bank-a:usd","amount":"10850",
        "ledger":"USD","code":7}]\
      """;

  @TempDir Path folder;
  private final Map<String, SigningKey> people = new LinkedHashMap<>();

  private TestNode node() {
    return TestNode.in(folder.resolve("node")).embed();
  }

  private static HttpResponse<String> pair(TestNode node, String id) throws Exception {
    return node.post("/v1/transfers", PAIR.formatted(id));
  }

  private void setUp(TestNode node) throws Exception {
    node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    node.post("/v1/ledgers", "{\"code\":\"USD\"}");
    String accounts =
        """
        [{"id":"bank-a:eur","ledger":"EUR","code":1,"flags":["guarded"]},
         {"id":"bank-b:eur","ledger":"EUR","code":1},
         {"id":"bank-b:usd","ledger":"USD","code":1,"flags":["guarded"]},
         {"id":"bank-a:usd","ledger":"USD","code":1}]\
        """;
    assertThat(node.post("/v1/accounts", accounts).body()).doesNotContain("not_");
    node.post("/v1/participants", "{\"code\":\"people\",\"name\":\"P\",\"roles\":[\"approve\"]}");
    for (String name : new String[] {"alice", "bob", "carol"}) {
      SigningKey key = SigningKey.generate();
      people.put(name, key);
      KeyFile.write(file(name), key);
      String text = PublicKeyText.write(key.publicKey());
      String body = "{\"public_key\":\"" + text + "\",\"roles\":[\"approve\"]}";
      assertThat(node.post("/v1/participants/people/keys", body).body()).contains("created");
    }
    String approvers =
        people.values().stream()
            .map(key -> "\"" + KeyIds.text(key.id()) + "\"")
            .collect(Collectors.joining(","));
    String policy = "{\"version\":0,\"approvals\":2,\"approvers\":[" + approvers + "]}";
    assertThat(node.post("/v1/accounts/bank-a:eur/policy", policy).statusCode()).isEqualTo(200);
    assertThat(node.post("/v1/accounts/bank-b:usd/policy", policy).statusCode()).isEqualTo(200);
  }

  private Path file(String name) {
    return folder.resolve(name + ".pem");
  }

  private String approve(TestNode node, String account, String id, String name) {
    Ran ran =
        node.client("approval", "approve", account, id, "--approver-key", file(name).toString());
    assertThat(ran.err()).isEmpty();
    // Each approver sees both legs, regardless of the approver's own account.
    assertThat(ran.out()).contains("bank-a:eur", "bank-b:usd", "100.00", "108.50");
    return ran.out();
  }

  private static long balance(TestNode node, String account) throws Exception {
    return JSON.readTree(node.get("/v1/accounts/" + account).body()).get("credits_posted").asLong();
  }

  @Test
  void theListMarksAChainWhoseIdARivalHasTaken() throws Exception {
    try (TestNode node = node()) {
      setUp(node);
      pair(node, "fx-1");
      assertThat(node.client("approval", "list").out())
          .contains("2 legs")
          .doesNotContain("out of date");

      node.create(
          "/v1/transfers",
          """
          {"id":"fx-1:d","debit_account_id":"bank-a:usd","credit_account_id":"bank-b:usd","amount":"1",
           "ledger":"USD","code":7}""");

      assertThat(node.client("approval", "list").out()).contains("It is out of date");
    }
  }

  @Test
  void bothLegsSettleWhenTheLastOfFourApprovalsIsThereAlsoAfterARestart() throws Exception {
    String id;
    try (TestNode node = node()) {
      setUp(node);
      HttpResponse<String> waits = pair(node, "fx-1");
      assertThat(waits.statusCode()).isEqualTo(202);
      JsonNode told = JSON.readTree(waits.body());
      id = told.get("id").asText();
      assertThat(told.get("accounts")).hasSize(2);
      assertThat(told.get("accounts").get(1).get("rows").get(0).asInt()).isEqualTo(1);
      assertThat(told.get("accounts").findValuesAsText("approvals_needed")).containsOnly("2");
      assertThat(node.client("approval", "list", "bank-b:usd").out())
          .contains(id, "2 legs", "0 of 2", "bank-a:eur", "100.00", "108.50");
      assertThat(approve(node, "bank-a:eur", id, "alice")).contains("1 of 2");
      assertThat(approve(node, "bank-a:eur", id, "bob")).contains("bank-b:usd", "0 of 2");
    }
    try (TestNode node = node()) {
      assertThat(approve(node, "bank-b:usd", id, "alice")).contains("1 of 2");
      assertThat(pair(node, "fx-1").statusCode()).isEqualTo(202);
      assertThat(balance(node, "bank-b:eur")).isZero();
      assertThat(approve(node, "bank-b:usd", id, "carol")).contains("settled", "created");
      assertThat(balance(node, "bank-b:eur")).isEqualTo(10_000);
      assertThat(balance(node, "bank-a:usd")).isEqualTo(10_850);
      assertThat(pair(node, "fx-1").body()).contains("\"result\":\"exists\"");
      assertThat(node.client("approval", "list", "bank-a:eur").out()).contains("Nothing waits");
      assertThat(node.client("approval", "list", "bank-b:usd").out()).contains("Nothing waits");
    }
  }

  @Test
  void anImportOfOneSuchPairSaysThatItWaits() throws Exception {
    Path csv = folder.resolve("fx.csv");
    Files.writeString(
        csv,
        """
        id,debit_account,credit_account,amount,currency,code,flags
        fx:e,bank-a:eur,bank-b:eur,100.00,EUR,7,linked
        fx:d,bank-b:usd,bank-a:usd,108.50,USD,7,
        """);
    try (TestNode node = node()) {
      setUp(node);
      Ran ran = node.client("import", "--transfers-file", csv.toString());
      assertThat(ran.exitCode()).isNotZero();
      assertThat(ran.err()).contains("wait for approvals");
      assertThat(balance(node, "bank-b:eur")).isZero();
    }
  }
}

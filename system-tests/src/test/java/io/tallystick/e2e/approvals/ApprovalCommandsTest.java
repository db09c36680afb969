package io.tallystick.e2e.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Output of the approvers' commands, on a real node. */
@Tag("ci")
class ApprovalCommandsTest {
  private static final String POLICY =
      """
      {"version":%d,"transfer_max":%d,"approvers":["%s"],"approvals":1,"change_approvals":1%s}\
      """;

  @TempDir Path folder;
  private TestNode node;
  private Approver alice;

  @BeforeEach
  void start() throws Exception {
    node = TestNode.in(folder.resolve("node")).embed();
    node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    String accounts =
        """
        [{"id":"vault","ledger":"EUR","code":1,"flags":["guarded","debits_must_not_exceed_credits"]},
         {"id":"shop","ledger":"EUR","code":1}]\
        """;
    assertThat(node.post("/v1/accounts", accounts).body()).contains("created");
    alice = Approver.on(node, folder);
    assertThat(propose(0, 8_000, "").statusCode()).isEqualTo(200);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private java.net.http.HttpResponse<String> propose(int version, int max, String more)
      throws Exception {
    return node.post("/v1/accounts/vault/policy", POLICY.formatted(version, max, alice.id(), more));
  }

  @Test
  void aProposedPolicyIsShownWholeBesideThePresentOneBeforeItIsSigned() throws Exception {
    String id =
        Json.mapper()
            .readTree(propose(1, 9_000, ",\"counterparties\":[\"shop\"],\"frozen\":true").body())
            .path("id")
            .asText();
    String[] shown = {
      "per transfer +90.00 EUR +80.00 EUR",
      "frozen +yes +no",
      "counterparties +1 +any",
      " +shop +-",
      "windows +none +same",
      " +" + alice.id() + " +same",
      "approvals +1 above 0.00 EUR +same",
      "expire after +86400 s +same",
      "policy changes +1 approval +same"
    };
    Ran list = node.client("approval", "list", "vault");
    Ran all = node.client("approval", "list");
    JsonNode json =
        Json.mapper().readTree(node.client("approval", "list", "vault", "--json").out());
    JsonNode proposed = json.at("/waiting/0/proposed");
    assertThat(proposed.path("version").asInt()).isEqualTo(2);
    assertThat(proposed.at("/policy/transfer_max").asText()).isEqualTo("9000");
    assertThat(proposed.at("/policy/frozen").asBoolean()).isTrue();
    JsonNode ofAll = Json.mapper().readTree(node.client("approval", "list", "--json").out());
    assertThat(ofAll.at("/accounts/0/waiting/0/proposed")).isEqualTo(proposed);
    Ran approved = alice.approve(node, "vault", id);
    assertThat(approved.exitCode()).as(approved.err()).isZero();
    for (String line : shown) {
      assertThat(list.out()).containsPattern("(?m)^" + line + "$");
      assertThat(all.out()).containsPattern("(?m)^" + line + "$");
      assertThat(approved.out()).containsPattern("(?ms)^" + line + "$.*the policy is set");
    }
    JsonNode now = Json.mapper().readTree(node.get("/v1/accounts/vault/policy").body());
    assertThat(now.path("digest")).isEqualTo(proposed.path("digest"));
    assertThat(now.at("/policy/counterparties/0").asText()).isEqualTo("shop");
    assertThat(node.client("policy", "show", "vault").out())
        .containsPattern("per transfer +90.00 EUR")
        .containsPattern("counterparties +shop\n")
        .containsPattern("approvals +1 above 0.00 EUR");
  }

  @Test
  void aScriptLearnsThatARequestWaitsAndTheApproverGivesTheKeyOnce() throws Exception {
    String[] change = {"policy", "set", "vault", "--no-approvals", "--fail-if-waiting", "--json"};
    String id = node.client(change).exits(4).json().path("id").asText();

    assertThat(
            node.client("approval", "approve", "vault", id, "--key", alice.file().toString())
                .ok()
                .out())
        .contains("the policy is set");
    node.client(change).ok();
  }

  @Test
  void approvalsAreSwitchedOffInOneCommandAsTheAccountsPolicyAllows() throws Exception {
    String account = "{\"id\":\"control\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}";
    node.post("/v1/accounts", account);
    for (int time = 0; time < 2; time++) {
      assertThat(node.client("policy", "set", "control", "--no-approvals").out())
          .containsPattern("version +1\n")
          .containsPattern("approvals +none required\n");
    }

    String[] command = {"policy", "set", "vault", "--no-approvals"};
    assertThat(node.client(command).out())
        .startsWith("The policy change is waiting for approvals:");
    JsonNode policy = policyOf("vault");
    assertThat(policy.path("approvals").asInt()).isEqualTo(1);
    String id =
        Json.mapper()
            .readTree(node.client("approval", "list", "vault", "--json").out())
            .at("/waiting/0/id")
            .asText();
    assertThat(alice.approve(node, "vault", id).exitCode()).isZero();
    policy = policyOf("vault");
    assertThat(policy.path("transfer_max").asText()).isEqualTo("8000");
    assertThat(policy.path("approvers")).isEmpty();
    assertThat(policy.path("approvals").asInt()).isZero();
    assertThat(policy.path("change_approvals").asInt()).isZero();

    assertThat(node.client("policy", "set", "shop", "--no-approvals").err())
        .contains("created with the flag guarded");
  }

  private JsonNode policyOf(String account) throws Exception {
    return Json.mapper()
        .readTree(node.get("/v1/accounts/" + account + "/policy").body())
        .path("policy");
  }

  @Test
  void whatWaitsIsShownInDecimalsToWhoSubmitsAndWhoApproves() {
    Ran submitted = pay("pay:1", "--note", "invoice 17");
    assertThat(node.client("approval", "list", "vault").out())
        .endsWith("name: pay:1\nnote: invoice 17\n");
    // The first 16 bytes of the note's SHA-256.
    pay("pay:2", "--note", "invoice 18", "--user-data-128", "0x596c9612a5988d56dcc4ff1891876b74");
    assertThat(node.client("approval", "list", "vault").out())
        .endsWith("name: pay:2\nnote, signed by its digest: invoice 18\n");
    assertThat(submitted.out())
        .containsPattern("id +pay:1\n")
        .containsPattern("amount +12.50 EUR\n");
    for (String[] command :
        new String[][] {
          {"approval", "list", "vault"},
          {"approval", "list"},
          {"policy", "show", "vault"}
        }) {
      assertThat(node.client(command).out())
          .containsPattern(" transfer +12.50 EUR +0 of 1 ")
          .doesNotContain("1250");
    }
  }

  private Ran pay(String id, String... more) {
    String[] all = new String[more.length + 14];
    String[] first = {
      "transfer",
      "submit",
      "--id",
      id,
      "--debit",
      "vault",
      "--credit",
      "shop",
      "--amount",
      "12.50",
      "--ledger",
      "EUR",
      "--code",
      "1"
    };
    System.arraycopy(first, 0, all, 0, first.length);
    System.arraycopy(more, 0, all, first.length, more.length);
    return node.client(all);
  }

  @Test
  void aTransferThatWaitsIsSubmittedWithSuccessInEitherForm() {
    assertThat(pay("7001").exitCode()).isZero();
    Ran json = pay("7001", "--json");
    assertThat(json.out()).contains("\"waiting\"");
    assertThat(json.exitCode()).isZero();
  }

  @Test
  void aPartialReversalIsDecidedByItsOwnIdUnlessThatIsAmbiguous() throws Exception {
    node.post(
        "/v1/transfers",
        """
        {"id":"sale","debit_account_id":"shop","credit_account_id":"vault","amount":"9000","ledger":"EUR","code":1}\
        """);
    assertThat(reverse("r-1", "30.00").ok().out()).containsPattern("id +r-1\n");
    node.client("approval", "decline", "vault", "r-1", "--key", alice.file().toString()).ok();
    assertThat(reverse("r-1", "30.00").err()).contains("declined");

    reverse("r-2", "30.00").ok();
    alice.approve(node, "vault", "r-2").ok();
    alice.approve(node, "vault", "r-2").ok();
    assertThat(reverse("r-2", "30.00").out()).startsWith("exists");
    assertThat(reverse("r-3", "95.00").err()).contains("--amount 95.00: only 60.00 EUR is left");

    reverse("r-3", "1.00").ok();
    reverse("r-3", "2.00").ok();
    assertThat(alice.approve(node, "vault", "r-3").err()).contains("several partial reversals");
  }

  private Ran reverse(String id, String amount) {
    return node.client("transfer", "reverse", "sale", "--id", id, "--amount", amount);
  }

  @Test
  void whatIsApprovedAndRefusedByTheLedgerIsNoSuccess() {
    pay("7001");
    Ran ran = alice.approve(node, "vault", "7001");
    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err())
        .contains("transfer 7001", "refused: exceeds_credits", "a new id and new approvals");
    assertThat(ran.out() + ran.err()).doesNotContain("settled");
    pay("7002");
    Ran json = alice.approve(node, "vault", "7002", "--json");
    assertThat(json.exitCode()).isEqualTo(1);
    assertThat(json.out()).contains("exceeds_credits");
  }
}

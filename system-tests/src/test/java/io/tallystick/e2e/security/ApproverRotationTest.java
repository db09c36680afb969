package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An approver's key nears its end and is rotated, as monitoring and the programs see it. */
@Tag("ci")
class ApproverRotationTest {
  private static final String KEYS = "/v1/participants/scheme/keys";
  private static final String NEXT_EXPIRY = "\ntallystick_key_expiry_time_seconds ";
  private static final Instant END = Instant.ofEpochSecond(4_000_000_000L);

  private final SigningKey anna = SigningKey.generate();
  private final SigningKey renewed = SigningKey.generate();
  private TestNode node;
  private SignedClient operator;
  private SignedClient admin;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    SigningKey root = SigningKey.generate();
    node = TestNode.in(folder).set(SignedBanks.settings(root)).embed();
    operator = new SignedClient(node.url(), root);
    SignedBanks banks = new SignedBanks(operator);
    admin = banks.participant("scheme", "submit", "read", "admin", "approve");
    banks.open();
    assertThat(
            admin.result(
                "/v1/accounts",
                json("{'id':'control','ledger':'EUR','code':1,'flags':['guarded']}")))
        .isEqualTo("created");
    addKey(anna, "'not_after':'%s'".formatted(END));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aRotationEndsTheAlertAndIsReportedUntilThePolicyListsTheNewKey() throws Exception {
    assertThat(setPolicy(0, 0, anna)).startsWith("200");
    assertThat(policy().retiredApprovers()).isEmpty();
    assertThat(operator.get("/metrics").body()).contains(NEXT_EXPIRY + "4.0E9");

    addKey(
        renewed,
        "'action':'rotate','replaces':'%s','replaced_until':'%s'"
            .formatted(id(anna), END.minusSeconds(1)));
    assertThat(operator.get("/metrics").body()).contains(NEXT_EXPIRY + "+Inf");
    assertThat(policy().retiredApprovers()).containsExactly(id(anna));

    assertThat(setPolicy(1, 1, anna, renewed)).startsWith("200");
    assertThat(policy().flaw()).isEmpty();
  }

  @Test
  void onceTheOldKeyHasEndedTheOperatorAloneReplacesIt(@TempDir Path files) throws Exception {
    assertThat(setPolicy(0, 1, anna)).startsWith("200");
    addKey(renewed, "'action':'rotate','replaces':'%s'".formatted(id(anna)));
    assertThat(policy().flaw().orElseThrow().code()).isEqualTo("control_policy_outdated");

    assertThat(setPolicy(1, 1, renewed)).isEqualTo("422 approvers_gone");
    Path keyFile = operator.writeKey(files.resolve("operator.pem"));
    TestNode.command(
            "policy",
            "set",
            "@scheme/control",
            "--approvers",
            "Anna=" + id(renewed),
            "--key",
            keyFile.toString(),
            "--url",
            node.url().toString())
        .ok();
    assertThat(policy().flaw()).isEmpty();
  }

  private void addKey(SigningKey key, String fields) throws Exception {
    String row = SignedBanks.add(key, "approve").replace("}", "," + json(fields) + "}");
    assertThat(admin.result(KEYS, row)).isEqualTo("created");
  }

  private String setPolicy(int version, int changeApprovals, SigningKey... approvers)
      throws Exception {
    List<String> ids = Stream.of(approvers).map(key -> "'" + id(key) + "'").toList();
    String policy =
        "{'version':%d,'approvers':%s,'approvals':1,'change_approvals':%d}"
            .formatted(version, ids, changeApprovals);
    return SignedClient.code(admin.post("/v1/accounts/control/policy", json(policy)));
  }

  private ApprovalPolicy policy() {
    try (LedgerClient client = admin.ledger()) {
      return new RemoteLedger(client, any -> false).approvalPolicy();
    }
  }

  private static String id(SigningKey key) {
    return KeyIds.text(key.id());
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }
}

package io.tallystick.e2e.approvals;

import static io.tallystick.system.SignedBanks.transfer;
import static io.tallystick.system.SignedClient.code;
import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Approvals by two people on a real node that requires signed requests. */
@Tag("ci")
class SignedApprovalTest {
  private static final String WAITING = "/v1/accounts/vault/approvals";

  @TempDir Path data;

  /**
   * Approves the request waiting at the vault; returns its new status, the number of approvals, or
   * an error.
   */
  private static String approve(SignedClient approver) throws Exception {
    JsonNode waiting = json(approver.get(WAITING)).get("waiting").get(0);
    byte[] statement = Base64.getDecoder().decode(waiting.get("statement").asText());
    String signature = Base64.getEncoder().encodeToString(approver.key.sign(statement));
    String body =
        "{\"key\":\"%s\",\"signature\":\"%s\"}"
            .formatted(KeyIds.text(approver.key.id()), signature);
    HttpResponse<String> answer = approver.post(WAITING + "/" + waiting.get("id").asText(), body);
    return switch (answer.statusCode()) {
      case 200 -> json(answer).path("result").asText("policy set");
      case 202 -> json(answer).get("approvals_counted").asText() + " counted";
      default -> code(answer);
    };
  }

  private static String creditor(JsonNode document) {
    return document.findValue("credit_account_id").asText();
  }

  /** Output of {@code approval list} for a key. */
  private String approvals(TestNode node, SignedClient approver) throws Exception {
    Path file = data.resolve(KeyIds.text(approver.key.id()) + ".pem");
    KeyFile.write(file, approver.key);
    return node.client("approval", "list", "--key", file.toString()).out();
  }

  @Test
  void anApproverSeesPayeeAndDecimalsWithoutTheRoleRead() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestNode node = TestNode.in(data).signed(root).embed()) {
      SignedBanks banks = new SignedBanks(new SignedClient(node.url(), root));
      SignedClient maker = banks.participant("bank-a", "submit", "read", "admin", "approve");
      SignedClient bob = banks.key("bank-a", "read", "approve");
      banks.open(maker, banks.participant("bank-b", "submit"));
      String vault = "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}";
      assertThat(maker.result("/v1/accounts", vault)).isEqualTo("created");
      String policy =
          "{\"version\":%d,\"approvals\":1,\"change_approvals\":1,"
              + "\"counterparties\":[\"main\",\"@bank-b/main\"],\"approvers\":[\"%s\"]}";
      SignedClient carol = banks.key("bank-a", "approve");
      String approvers = KeyIds.text(bob.key.id()) + "\",\"" + KeyIds.text(carol.key.id());
      for (int version : new int[] {0, 1}) {
        HttpResponse<String> set =
            maker.post("/v1/accounts/vault/policy", policy.formatted(version, approvers));
        assertThat(set.statusCode()).isEqualTo(version == 0 ? 200 : 202);
      }
      String pay = transfer("pay", "vault", "@bank-b/main");
      assertThat(maker.post("/v1/transfers", pay).statusCode()).isEqualTo(202);
      assertThat(approvals(node, bob))
          .startsWith("vault\n")
          .containsPattern("(?m)^counterparties +2 +same$")
          .containsPattern("(?m)^ +main +same$")
          .containsPattern("(?m)^ +@bank-b/main +same$")
          .containsPattern("(?m)^vault +@bank-b/main +0.05 +EUR ")
          .contains(" 0.05 EUR ");
      assertThat(approvals(node, carol))
          .startsWith("0x")
          .containsPattern("(?m)^counterparties +2 +same$")
          .containsPattern("(?m)^approvals +1 above 0 minor units +same$")
          .containsPattern("(?m)^vault +@bank-b/main +0.05 +EUR ");
    }
  }

  @Test
  void anOperatorApprovesByTheNameThatHeGaveThoughHisParticipantHasACode() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestNode node = TestNode.in(data).signed(root).embed()) {
      SignedClient operator = new SignedClient(node.url(), root);
      SignedBanks banks = new SignedBanks(operator);
      banks.open(operator);
      String vault = "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}";
      assertThat(operator.result("/v1/accounts", vault)).isEqualTo("created");
      SignedClient officer = banks.key("operator", "read", "approve");
      SignedClient other = banks.key("operator", "approve");
      String policy =
          "{\"version\":0,\"approvals\":1,\"approvers\":[\"%s\",\"%s\"]}"
              .formatted(KeyIds.text(officer.key.id()), KeyIds.text(other.key.id()));
      assertThat(operator.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);
      for (String id : new String[] {"pay", "17"}) {
        String pay = transfer(id, "vault", "main");
        assertThat(operator.post("/v1/transfers", pay).statusCode()).isEqualTo(202);
      }
      Ran named = approved(node, officer, "pay");
      assertThat(named.exitCode()).as(named.err()).isZero();
      Ran unseen = approved(node, other, "17");
      assertThat(unseen.err()).contains("an operator's as @/ID");
      Ran referred = approved(node, other, "@/17");
      assertThat(referred.exitCode()).as(referred.err()).isZero();
    }
  }

  private Ran approved(TestNode node, SignedClient by, String id) throws Exception {
    Path file = data.resolve(KeyIds.text(by.key.id()) + ".pem");
    if (!Files.exists(file)) {
      KeyFile.write(file, by.key);
    }
    String key = file.toString();
    return node.client(
        ("approval approve vault "
                + id
                + " --participant operator --approver-key "
                + key
                + " --key "
                + key)
            .split(" "));
  }

  @Test
  void aPersonWhoseKeyIsRotatedIsOneApproverAndABanksPolicyChangesWhileItsProposerMay()
      throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestNode node = TestNode.in(data).signed(root).embed()) {
      SignedClient operator = new SignedClient(node.url(), root);
      SignedBanks banks = new SignedBanks(operator);
      SignedClient maker = banks.participant("bank-a", "submit", "read", "admin", "approve");
      SignedClient bob = banks.key("bank-a", "read", "approve");
      SignedClient alice = banks.key("bank-a", "read", "approve");
      SignedClient next = new SignedClient(node.url(), SigningKey.generate());
      String rotate =
          "{\"action\":\"rotate\",\"public_key\":\"%s\",\"roles\":[\"read\",\"approve\"],"
              + "\"replaces\":\"%s\",\"replaced_until\":\"%d\"}";
      String inTwoDays =
          rotate.formatted(
              PublicKeyText.write(next.key.publicKey()),
              KeyIds.text(alice.key.id()),
              TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.DAYS.toNanos(2));
      assertThat(operator.result("/v1/participants/bank-a/keys", inTwoDays)).isEqualTo("created");
      banks.open(maker);
      String vault = "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}";
      assertThat(maker.result("/v1/accounts", vault)).isEqualTo("created");
      String approvers =
          Stream.of(bob, alice, next)
              .map(one -> '"' + KeyIds.text(one.key.id()) + '"')
              .collect(Collectors.joining(","));
      String policy =
          "{\"version\":%d,\"approvals\":2,\"change_approvals\":1,\"approvers\":["
              + approvers
              + "]}";
      String path = "/v1/accounts/vault/policy";
      assertThat(maker.post(path, policy.formatted(0)).statusCode()).isEqualTo(200);
      assertThat(maker.post("/v1/transfers", transfer("pay", "vault", "main")).statusCode())
          .isEqualTo(202);
      assertThat(approve(alice)).isEqualTo("1 counted");
      assertThat(approve(next)).isEqualTo("403 already_approved");
      assertThat(approve(bob)).isEqualTo("created");

      assertThat(maker.post(path, policy.formatted(1)).statusCode()).isEqualTo(202);
      assertThat(approvals(node, bob))
          .containsPattern("(?m)^proposed by +" + KeyIds.text(maker.key.id()) + "$");
      assertThat(approve(bob)).isEqualTo("policy set");
      assertThat(maker.post(path, policy.formatted(2)).statusCode()).isEqualTo(202);
      String revoke =
          "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(maker.key.id()));
      assertThat(operator.result("/v1/participants/bank-a/keys", revoke)).isEqualTo("created");
      assertThat(approve(bob)).isEqualTo("403 submitter_not_authorised");
    }
  }

  @Test
  void neitherWhoSubmittedNorARevokedKeyApproves() throws Exception {
    SigningKey root = SigningKey.generate();
    try (TestNode node = TestNode.in(data).signed(root).embed()) {
      SignedClient operator = new SignedClient(node.url(), root);
      SignedBanks banks = new SignedBanks(operator);
      SignedClient maker = banks.participant("bank-a", "submit", "read", "admin", "approve");
      SignedClient bob = banks.key("bank-a", "read", "approve");
      SignedClient carol = banks.key("bank-a", "read", "approve");
      SignedClient dave = banks.key("bank-a", "approve");
      banks.open(maker);
      String vault = "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}";
      assertThat(maker.result("/v1/accounts", vault)).isEqualTo("created");
      String approvers =
          Stream.of(maker, bob, carol, dave)
              .map(one -> '"' + KeyIds.text(one.key.id()) + '"')
              .collect(Collectors.joining(","));
      String policy = "{\"version\":0,\"approvals\":2,\"approvers\":[" + approvers + "]}";
      assertThat(maker.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);

      String pay = transfer("pay", "vault", "main");
      HttpResponse<String> waits = maker.post("/v1/transfers", pay);
      assertThat(waits.statusCode()).isEqualTo(202);
      assertThat(json(waits).path("id").asText()).isEqualTo("pay");
      assertThat(creditor(json(waits))).isEqualTo("main");
      assertThat(creditor(json(operator.get("/v1/approvals")))).isEqualTo("@bank-a/main");
      assertThat(creditor(json(dave.get(WAITING)))).isEqualTo(Id.ofName("bank-a", "main").toHex());
      assertThat(maker.result("/v1/transfers", pay.replace("\"5\"", "\"6\"")))
          .isEqualTo("exists_with_different_amount");
      assertThat(approve(maker)).isEqualTo("403 approver_is_maker");
      assertThat(approve(bob)).isEqualTo("1 counted");
      String revoke = "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(bob.key.id()));
      assertThat(operator.result("/v1/participants/bank-a/keys", revoke)).isEqualTo("created");
      assertThat(approve(carol)).isEqualTo("1 counted");
      assertThat(maker.refusal("/v1/transfers/pay")).isEqualTo("404 transfer_not_found");
      assertThat(approve(dave)).isEqualTo("created");
      assertThat(maker.get("/v1/transfers/pay").statusCode()).isEqualTo(200);
    }
  }
}

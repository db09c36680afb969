package io.tallystick.e2e.security;

import static io.tallystick.system.SignedBanks.transfer;
import static io.tallystick.system.SignedClient.code;
import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.signature.RequestSigner;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node that requires signed requests. */
@Tag("ci")
class SignedNodeTest {
  @TempDir static Path data;

  private static final byte[] BODY = "[]".getBytes(StandardCharsets.UTF_8);
  private static TestNode node;
  private static SignedBanks banks;
  private static SignedClient operator;
  private static SignedClient auditor;
  private static SignedClient a;
  private static SignedClient b;

  @BeforeAll
  static void start() throws Exception {
    SigningKey root = SigningKey.generate();
    node = TestNode.in(data).signed(root).embed();
    operator = new SignedClient(node.url(), root);
    banks = new SignedBanks(operator);
    a = banks.participant("bank-a", "submit", "read", "admin");
    b = banks.participant("bank-b", "submit", "read");
    auditor = banks.participant("auditors", "auditor");
    banks.open(a, b, operator);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  // --- refusals ---

  @Test
  void nothingIsServedWithoutASignatureButHealthAndTheDescription() throws Exception {
    for (String open : new String[] {"/health/live", "/health/ready", "/openapi.yaml", "/"}) {
      assertThat(node.get(open).statusCode()).as(open).isEqualTo(200);
    }
    for (String target :
        new String[] {
          "/v1/ledgers",
          "/v1/accounts",
          "/v1/accounts/main",
          "/v1/transfers",
          "/v1/transfers/x",
          "/v1/batches",
          "/v1/batches/1",
          "/v1/batches/1/records",
          "/v1/batches/stream",
          "/v1/status",
          "/metrics",
          "/v1/participants",
          "/v1/participants/bank-a"
        }) {
      HttpResponse<String> answer = node.get(target);
      assertThat(code(answer)).as(target).isEqualTo("401 signature_missing");
      assertThat(answer.headers().firstValue("WWW-Authenticate")).isPresent();
    }
    for (String target :
        new String[] {
          "/v1/ledgers",
          "/v1/accounts",
          "/v1/transfers",
          "/v1/participants",
          "/v1/participants/bank-a/keys"
        }) {
      assertThat(code(node.post(target, "[]"))).as(target).isEqualTo("401 signature_missing");
    }
  }

  private void refused(Consumer<Map<String, String>> tampering, String code) throws Exception {
    Map<String, String> headers =
        new LinkedHashMap<>(a.signer().sign("POST", "/v1/transfers", BODY, BODY.length));
    tampering.accept(headers);
    assertThat(
            code(
                SignedClient.send(
                    node.url(), "POST", "/v1/transfers", "application/json", BODY, headers)))
        .isEqualTo(code);
  }

  @Test
  void whatWasTamperedWithIsRefused() throws Exception {
    refused(h -> {}, "400 body_empty");
    refused(h -> h.remove("Signature"), "401 signature_missing");
    refused(h -> h.remove("Content-Digest"), "401 digest_missing");
    refused(
        h -> h.computeIfPresent("Signature-Input", (n, v) -> v.replace("nonce=\"", "nonce=\"x")),
        "401 signature_invalid");
    refused(
        h -> h.computeIfPresent("Signature-Input", (n, v) -> v.replace("\"@path\" ", "")),
        "401 signature_component_missing");
    refused(
        h -> h.put("Signature", h.get("Signature") + ", sig2=:AAAA:"), "401 signature_malformed");
    refused(h -> h.put("signature-input ".strip() + "2", "x"), "400 body_empty");
    Map<String, String> headers = a.signer().sign("POST", "/v1/transfers", BODY, BODY.length);
    byte[] other = "[{}]".getBytes(StandardCharsets.UTF_8);
    URI url = node.url();
    assertThat(
            code(
                SignedClient.send(
                    url, "POST", "/v1/transfers", "application/json", other, headers)))
        .isEqualTo("401 digest_mismatch");
    assertThat(
            code(SignedClient.send(url, "POST", "/v1/accounts", "application/json", BODY, headers)))
        .isEqualTo("401 signature_invalid");
    assertThat(
            code(
                SignedClient.send(
                    url, "POST", "/v1/transfers?balances=true", "application/json", BODY, headers)))
        .isEqualTo("401 signature_component_missing");
    Map<String, String> get = a.signer().sign("GET", "/v1/accounts/main?at=2027-01-01T00:00:00Z");
    assertThat(
            code(
                SignedClient.send(
                    url, "GET", "/v1/accounts/main?at=2027-01-02T00:00:00Z", null, null, get)))
        .isEqualTo("401 signature_invalid");
  }

  @Test
  void signaturesOfAnotherTimeOrAnUnknownKeyAreRefused() throws Exception {
    long now = System.currentTimeMillis() / 1_000;
    for (long created : new long[] {now - 120, now + 120}) {
      RequestSigner signer = new RequestSigner(a.key, () -> created);
      HttpResponse<String> answer =
          SignedClient.send(
              node.url(), "GET", "/v1/ledgers", null, null, signer.sign("GET", "/v1/ledgers"));
      assertThat(code(answer))
          .isEqualTo(created < now ? "401 signature_too_old" : "401 signature_from_the_future");
    }
    SignedClient stranger = new SignedClient(node.url(), SigningKey.generate());
    assertThat(stranger.refusal("/v1/ledgers")).isEqualTo("401 key_unknown");
  }

  @Test
  void aReplayedRequestAnswersAsARetryWould() throws Exception {
    byte[] body = transfer("replayed", "main", "@bank-b/main").getBytes(StandardCharsets.UTF_8);
    Map<String, String> headers = a.signer().sign("POST", "/v1/transfers", body, body.length);
    for (String result : new String[] {"created", "exists", "exists"}) {
      HttpResponse<String> answer =
          SignedClient.send(node.url(), "POST", "/v1/transfers", "application/json", body, headers);
      assertThat(json(answer).path("result").asText()).isEqualTo(result);
    }
  }

  @Test
  void headAndEncodedPathsAreSignedAsTheyAreSent() throws Exception {
    assertThat(a.head("/v1/ledgers").statusCode()).isEqualTo(200);
    assertThat(a.result("/v1/accounts", "{\"id\":\"pool/7:x\",\"ledger\":\"EUR\",\"code\":1}"))
        .isEqualTo("created");
    assertThat(a.get("/v1/accounts/pool%2F7%3Ax").statusCode()).isEqualTo(200);
    assertThat(a.get("/v1/accounts/pool%2f7:x").statusCode()).isEqualTo(200);
    assertThat(a.get("/v1/accounts?ledger=EUR&code=1&limit=1").statusCode()).isEqualTo(200);
  }

  // --- permissions ---

  @Test
  void aParticipantMovesItsOwnMoneyOnly() throws Exception {
    assertThat(a.result("/v1/transfers", transfer("own-1", "main", "@bank-b/main")))
        .isEqualTo("created");
    assertThat(a.result("/v1/transfers", transfer("own-2", "@bank-b/main", "main")))
        .isEqualTo("account_not_owned");
    assertThat(a.result("/v1/transfers", transfer("own-3", "@/main", "main")))
        .isEqualTo("account_not_owned");
    // The same name in another participant's scope is a different transfer.
    assertThat(b.result("/v1/transfers", transfer("own-1", "main", "@bank-a/main")))
        .isEqualTo("created");
    assertThat(operator.result("/v1/transfers", transfer("own-1", "@bank-b/main", "main")))
        .isEqualTo("created");
  }

  @Test
  void aPayeeCanNeitherPostNorVoidAHold() throws Exception {
    String hold =
        transfer("held", "main", "@bank-b/main").replace("}", ",\"flags\":[\"pending\"]}");
    assertThat(a.result("/v1/transfers", hold)).isEqualTo("created");
    String resolve =
        "{\"id\":\"%1$s\",\"pending_id\":\"@bank-a/held\",\"amount\":\"5\",\"flags\":[\"%1$s\"]}";
    for (String flag : new String[] {"post_pending_transfer", "void_pending_transfer"}) {
      assertThat(b.result("/v1/transfers", resolve.formatted(flag))).isEqualTo("account_not_owned");
    }
    assertThat(a.result("/v1/transfers", resolve.formatted("void_pending_transfer")))
        .isEqualTo("created");
  }

  @Test
  void balancesAreAnsweredOfTheSendersAccountsOnly() throws Exception {
    String asked = "/v1/transfers?balances=true";
    JsonNode own = SignedClient.json(a.post(asked, transfer("bal-1", "main", "@bank-b/main")));
    assertThat(own.path("result").asText()).isEqualTo("created");
    assertThat(own.has("debit_account")).isTrue();
    assertThat(own.has("credit_account")).isFalse();
    JsonNode all =
        SignedClient.json(operator.post(asked, transfer("bal-1", "@bank-a/main", "@bank-b/main")));
    assertThat(all.has("credit_account")).isTrue();
    assertThat(banks.key("bank-a", "submit").result(asked, transfer("bal-2", "main", "@/main")))
        .isEqualTo("403 role_missing");
  }

  @Test
  void rolesDecideWhatIsServed() throws Exception {
    SignedClient reader = banks.key("bank-b", "read");
    assertThat(reader.result("/v1/transfers", transfer("r", "main", "@bank-a/main")))
        .isEqualTo("403 role_missing");
    assertThat(auditor.result("/v1/transfers", transfer("r", "main", "@bank-a/main")))
        .isEqualTo("403 role_missing");
    assertThat(a.result("/v1/ledgers", "{\"code\":\"USD\"}")).isEqualTo("403 role_missing");
    assertThat(a.result("/v1/participants", "{\"code\":\"x\",\"name\":\"x\",\"roles\":[]}"))
        .isEqualTo("403 role_missing");
    SignedClient submitter = banks.key("bank-b", "submit");
    assertThat(submitter.refusal("/v1/accounts/main")).isEqualTo("403 role_missing");
    assertThat(a.refusal("/metrics")).isEqualTo("403 role_missing");
    assertThat(auditor.get("/metrics").body()).contains("tallystick_nonces");
  }

  @Test
  void readsShowWhatTheSenderMaySee() throws Exception {
    a.post("/v1/transfers", transfer("seen", "main", "@bank-b/main"));
    SignedClient c = banks.participant("bank-c", "submit", "read");
    String id = Id.ofName("bank-a", "seen").toHex();
    assertThat(a.get("/v1/transfers/seen").statusCode()).isEqualTo(200);
    JsonNode forB = json(b.get("/v1/transfers/" + id));
    assertThat(forB.path("debit_account_id").asText()).isEqualTo("@bank-a/main");
    assertThat(forB.path("credit_account_id").asText()).isEqualTo("main");
    assertThat(forB.path("submitter").asText()).isEqualTo("bank-a");
    assertThat(b.get("/v1/transfers/@bank-a%2Fseen").statusCode()).isEqualTo(200);
    for (String target :
        new String[] {
          "/v1/transfers/" + id, "/v1/transfers/" + id + "/proof", "/v1/transfers/@bank-a%2Fseen"
        }) {
      assertThat(c.refusal(target)).as(target).isEqualTo("404 transfer_not_found");
      assertThat(b.get(target).statusCode()).as(target).isEqualTo(200);
      assertThat(auditor.get(target).statusCode()).as(target).isEqualTo(200);
    }
    for (String target :
        new String[] {
          "/v1/accounts/@bank-a%2Fmain",
          "/v1/accounts/@bank-a%2Fmain/transfers",
          "/v1/accounts/" + Id.ofName("bank-a", "main").toHex()
        }) {
      assertThat(b.refusal(target)).as(target).isEqualTo("404 account_not_found");
      assertThat(auditor.get(target).statusCode()).as(target).isEqualTo(200);
      assertThat(operator.get(target).statusCode()).as(target).isEqualTo(200);
    }
    assertThat(json(c.get("/v1/accounts")).path("accounts")).isEmpty();
    assertThat(json(c.get("/v1/transfers")).path("transfers")).isEmpty();
    assertThat(json(b.get("/v1/accounts")).path("accounts"))
        .allSatisfy(row -> assertThat(row.path("owner").asText()).isEqualTo("bank-b"));
    JsonNode ledger = json(b.get("/v1/ledgers")).path("ledgers").get(0);
    assertThat(ledger.has("accounts")).isFalse();
    assertThat(json(auditor.get("/v1/ledgers")).path("ledgers").get(0).has("accounts")).isTrue();
    long height = json(auditor.get("/v1/status")).path("settled_height").asLong();
    for (long h = 1; h <= height; h++) {
      JsonNode records = json(c.get("/v1/batches/" + h + "/records")).path("records");
      assertThat(records)
          .allSatisfy(
              r ->
                  assertThat(r.path("type").asText() + r.path("code") + r.path("participant"))
                      .containsAnyOf("ledger_declared", "bank-c"));
    }
  }

  @Test
  void aSearchDoesNotTellThatOthersHaveWhatItAsksFor() throws Exception {
    SignedClient nosy = banks.participant("bank-x", "submit", "read");
    for (int i = 0; i < 3; i++) {
      String row = transfer("marked-" + i, "main", "@bank-b/main");
      String marked = row.substring(0, row.length() - 1) + ",\"user_data_64\":\"777\"}";
      assertThat(a.result("/v1/transfers", marked)).isEqualTo("created");
    }
    String search = "/v1/transfers?user_data_64=777&limit=1";
    JsonNode others = json(nosy.get(search));
    assertThat(others.path("transfers")).isEmpty();
    assertThat(others.path("cursor").isNull()).isTrue();
    int found = 0;
    for (String cursor = ""; cursor != null; found++) {
      JsonNode page = json(a.get(search + cursor));
      assertThat(page.path("transfers")).hasSize(1);
      cursor = page.path("cursor").isNull() ? null : "&cursor=" + page.path("cursor").asText();
    }
    assertThat(found).isEqualTo(3);
  }

  @Test
  void whatAnotherCouldNotPayIsNotHisCreditorsToSee() throws Exception {
    assertThat(
            a.result(
                "/v1/accounts",
                "{\"id\":\"poor\",\"ledger\":\"EUR\",\"code\":1,"
                    + "\"flags\":[\"debits_must_not_exceed_credits\"]}"))
        .isEqualTo("created");
    assertThat(a.result("/v1/transfers", transfer("bounced", "poor", "@bank-b/main")))
        .isEqualTo("exceeds_credits");
    assertThat(a.get("/v1/transfers/bounced").statusCode()).isEqualTo(200);
    assertThat(auditor.get("/v1/transfers/@bank-a%2Fbounced").statusCode()).isEqualTo(200);
    assertThat(b.refusal("/v1/transfers/@bank-a%2Fbounced")).isEqualTo("404 transfer_not_found");
  }

  @Test
  void aPolicyIsThereForItsOwnerAndTheApproversThatItNamesOnly() throws Exception {
    SignedClient named = banks.participant("bank-n", "approve", "read");
    SignedClient other = banks.participant("bank-o", "approve", "read", "admin");
    assertThat(
            a.result(
                "/v1/accounts",
                "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}"))
        .isEqualTo("created");
    String key = KeyIds.text(named.key.id());
    String policy = "{\"version\":0,\"approvals\":1,\"approvers\":[\"%s\"]}".formatted(key);
    assertThat(a.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);
    assertThat(a.post("/v1/transfers", transfer("waits", "vault", "main")).statusCode())
        .isEqualTo(202);
    String vault = "/v1/accounts/@bank-a%2Fvault";
    String waits = "/approvals/" + Id.ofName("bank-a", "waits").toHex();
    String forged =
        "{\"key\":\"%s\",\"signature\":\"%s\"}"
            .formatted(key, Base64.getEncoder().encodeToString(new byte[64]));
    for (String what : new String[] {"/policy", "/approvals"}) {
      assertThat(a.get("/v1/accounts/vault" + what).body()).contains("\"statement\"");
      assertThat(named.get(vault + what).body()).contains("\"statement\"");
    }
    assertThat(code(named.post(vault + waits, forged))).isEqualTo("403 approval_signature_invalid");
    for (String account : new String[] {vault, "/v1/accounts/@bank-a%2Fnone"}) {
      assertThat(other.refusal(account + "/policy")).isEqualTo("404 account_not_found");
      assertThat(other.refusal(account + "/approvals")).isEqualTo("404 account_not_found");
      assertThat(code(other.post(account + "/policy", policy))).isEqualTo("404 account_not_found");
      assertThat(code(other.post(account + waits, forged))).isEqualTo("404 account_not_found");
    }
    assertThat(json(named.get("/v1/approvals")).path("accounts")).hasSize(1);
    assertThat(json(other.get("/v1/approvals")).path("accounts")).isEmpty();
  }

  @Test
  void whoeverSetsAPolicySeesIt() throws Exception {
    assertThat(
            a.result(
                "/v1/accounts",
                "{\"id\":\"safe\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}"))
        .isEqualTo("created");
    SignedClient admin = banks.key("bank-a", "admin");
    assertThat(admin.post("/v1/accounts/safe/policy", "{\"version\":0}").statusCode())
        .isEqualTo(200);
    assertThat(json(admin.get("/v1/accounts/safe/policy")).path("version").asInt()).isEqualTo(1);
    assertThat(admin.get("/v1/accounts/safe/approvals").statusCode()).isEqualTo(200);
    SignedClient other = banks.participant("bank-y", "admin");
    assertThat(other.refusal("/v1/accounts/@bank-a%2Fsafe/policy"))
        .isEqualTo("404 account_not_found");
  }

  @Test
  void anotherParticipantsIdsCannotBeProbed() throws Exception {
    a.post("/v1/transfers", transfer("secret", "main", "@/main"));
    String id = Id.ofName("bank-a", "secret").toHex();
    assertThat(b.result("/v1/transfers", transfer(id, "main", "@bank-a/main")))
        .isEqualTo("id_not_in_scope");
    assertThat(a.result("/v1/transfers", transfer(id, "main", "@/main"))).isEqualTo("exists");
    assertThat(
            b.result(
                "/v1/accounts",
                "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}"
                    .formatted(Id.ofName("bank-a", "main").toHex())))
        .isEqualTo("id_not_in_scope");
  }

  @Test
  void binaryBodiesAreSignedOnceAndTheirIdsAreScoped() throws Exception {
    byte[] records = new byte[3 * 128];
    Id debit = Id.ofName("bank-a", "main");
    Id credit = Id.ofName("bank-b", "main");
    for (int i = 0; i < 3; i++) {
      TransferRequest.id(records, i * 128, 0, 900 + i);
      TransferRequest.debitAccountId(records, i * 128, debit.high(), debit.low());
      TransferRequest.creditAccountId(records, i * 128, credit.high(), credit.low());
      TransferRequest.amount(records, i * 128, 1);
      TransferRequest.ledger(records, i * 128, 978);
      TransferRequest.code(records, i * 128, 1);
    }
    HttpResponse<String> answer = a.post("/v1/transfers", SignedClient.TRANSFERS, records);
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).isEmpty();
    assertThat(json(a.get("/v1/transfers/901")).path("id").asText())
        .isEqualTo(Id.ofName("bank-a", "901").toHex());
    assertThat(operator.refusal("/v1/transfers/901")).isEqualTo("404 transfer_not_found");
    assertThat(b.post("/v1/transfers", SignedClient.TRANSFERS, records).body())
        .hasSizeGreaterThan(0);
  }
}

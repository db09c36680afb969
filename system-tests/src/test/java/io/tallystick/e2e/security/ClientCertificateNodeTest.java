package io.tallystick.e2e.security;

import static io.tallystick.system.SignedClient.code;
import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.config.tls.DevCertificates;
import io.tallystick.participant.certificate.TestCertificates;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.signature.RequestSigner;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real node whose participants authenticate with client certificates. No request is signed unless
 * a test does so, not even the operator's.
 */
@Tag("ci")
class ClientCertificateNodeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String MAIN = "{\"id\":\"main\",\"ledger\":\"EUR\",\"code\":1}";
  private static final String PAY = "/v1/transfers";

  @TempDir static Path folder;
  private static Path tls;
  private static TestCertificates certificates;
  private static TestNode node;
  private static CertificateClient operator;
  private static SigningKey keyA;
  private static CertificateClient a;
  private static CertificateClient b;

  @BeforeAll
  static void start() throws Exception {
    tls = folder.resolve("tls");
    DevCertificates.withShortKeys().make(tls, 1, List.of());
    certificates = new TestCertificates(tls);
    SigningKey operatorKey = SigningKey.generate();
    KeyFile.write(folder.resolve("operator.pem"), operatorKey);
    node =
        TestNode.in(folder.resolve("data"))
            .set(
                settings(
                    Map.of(
                        "security.client-certificates",
                        "on",
                        "security.operator-key",
                        PublicKeyText.write(operatorKey.publicKey()))))
            .embed();
    operator = caller("operator", operatorKey);
    assertThat(operator.result("/v1/ledgers", "{\"code\":\"EUR\"}")).isEqualTo("created");
    keyA = SigningKey.generate();
    KeyFile.write(folder.resolve("a.pem"), keyA);
    a = participant("bank-a", keyA);
    b = participant("bank-b", SigningKey.generate());
    for (CertificateClient bank : List.of(a, b)) {
      assertThat(bank.result("/v1/accounts", MAIN)).isEqualTo("created");
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Map<String, String> settings(Map<String, String> more) {
    Path own = tls.resolve("node-1");
    Map<String, String> all = new HashMap<>(more);
    all.put("security.mode", "signed");
    all.put("http.tls.enabled", "true");
    all.put("http.tls.certificate", own.resolve("tls.crt").toString());
    all.put("http.tls.key", own.resolve("tls.key").toString());
    all.put("http.tls.client-ca", tls.resolve("ca.crt").toString());
    return all;
  }

  private static CertificateClient caller(String name, SigningKey key) throws Exception {
    return new CertificateClient(node.url(), certificates.folder(folder.resolve(name), key));
  }

  private static CertificateClient participant(String code, SigningKey key) throws Exception {
    assertThat(
            operator.result(
                "/v1/participants",
                "{\"code\":\"%s\",\"name\":\"%s\",\"roles\":[\"submit\",\"read\",\"admin\"],%s}"
                    .formatted(code, code, SignedBanks.CAPS)))
        .isEqualTo("created");
    assertThat(addKey(operator, code, key)).isEqualTo("created");
    return caller(code, key);
  }

  private static String addKey(CertificateClient by, String code, SigningKey key) throws Exception {
    return by.result(
        "/v1/participants/" + code + "/keys",
        "{\"public_key\":\"%s\",\"roles\":[\"submit\",\"read\",\"admin\"]}"
            .formatted(PublicKeyText.write(key.publicKey())));
  }

  private static String transfer(String id, String debit, String credit) {
    return ("{\"id\":\"%s\",\"debit_account_id\":\"%s\",\"credit_account_id\":\"%s\",\"amount\":\"5\","
            + "\"ledger\":\"EUR\",\"code\":1}")
        .formatted(id, debit, credit);
  }

  @Test
  void aCertificateMovesMoneyOutOfItsParticipantsAccountsAndNoOthers() throws Exception {
    assertThat(a.result(PAY, transfer("t-1", "main", "@bank-b/main"))).isEqualTo("created");
    assertThat(a.result(PAY, transfer("t-1", "main", "@bank-b/main"))).isEqualTo("exists");
    assertThat(a.result(PAY, transfer("t-2", "@bank-b/main", "main")))
        .isEqualTo("account_not_owned");
    assertThat(json(a.get("/v1/accounts/main")).path("owner").asText()).isEqualTo("bank-a");
    assertThat(json(a.get("/v1/transfers/t-1")).path("amount").asText()).isEqualTo("5");
    assertThat(a.get("/v1/accounts/@bank-b%2Fmain").statusCode()).isEqualTo(404);
    assertThat(code(a.post("/v1/participants", "{\"code\":\"x\",\"name\":\"x\",\"roles\":[]}")))
        .isEqualTo("403 role_missing");
  }

  @Test
  void aSignatureGoesBeforeTheCertificate() throws Exception {
    RequestSigner signer = new RequestSigner(keyA);
    String target = "/v1/accounts/main";
    HttpResponse<String> signedByA = b.send("GET", target, null, signer.sign("GET", target));
    assertThat(json(signedByA).path("owner").asText()).isEqualTo("bank-a");
    assertThat(json(b.get(target)).path("owner").asText()).isEqualTo("bank-b");
    RequestSigner stranger = new RequestSigner(SigningKey.generate());
    assertThat(code(a.send("GET", target, null, stranger.sign("GET", target))))
        .isEqualTo("401 key_unknown");
  }

  @Test
  void aKeyIsTakenOnceItIsAddedAndRefusedOnceItIsRevoked() throws Exception {
    SigningKey key = SigningKey.generate();
    CertificateClient client = caller("second", key);
    HttpResponse<String> unknown = client.get("/v1/ledgers");
    assertThat(code(unknown)).isEqualTo("401 certificate_unknown");
    assertThat(json(unknown).path("value").asText()).isEqualTo(KeyIds.text(key.id()));
    assertThat(addKey(a, "bank-a", key)).isEqualTo("created");
    assertThat(client.result(PAY, transfer("by-second", "main", "@bank-b/main")))
        .isEqualTo("created");
    assertThat(
            a.result(
                "/v1/participants/bank-a/keys",
                "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(key.id()))))
        .isEqualTo("created");
    assertThat(client.result(PAY, transfer("late", "main", "@bank-b/main")))
        .isIn("401 key_revoked", "403 submitter_not_authorised");
    assertThat(code(client.get("/v1/ledgers"))).isEqualTo("401 key_revoked");
  }

  @Test
  void withoutACertificateThereIsNoConnectionAndWithAnothersKindNobody() throws Exception {
    Path trustOnly = Files.createDirectories(folder.resolve("trust"));
    Files.copy(tls.resolve("ca.crt"), trustOnly.resolve("ca.crt"));
    assertThatThrownBy(() -> new CertificateClient(node.url(), trustOnly).get("/health/live"))
        .isInstanceOf(IOException.class);
    CertificateClient rsa = new CertificateClient(node.url(), tls.resolve("client"));
    assertThat(rsa.get("/health/live").statusCode()).isEqualTo(200);
    assertThat(code(rsa.get("/v1/ledgers"))).isEqualTo("401 certificate_key_type");
    assertThat(code(new CertificateClient(node.url(), tls.resolve("node-1")).get("/v1/ledgers")))
        .isEqualTo("401 certificate_key_type");
    assertThat(code(rsa.send("POST", PAY, "[]", Map.of()))).isEqualTo("401 certificate_key_type");
  }

  @Test
  void aCertificateThatEndsWhileItsConnectionIsOpenIsRefusedFromThenOn() throws Exception {
    Instant until = Instant.now().plusSeconds(6);
    Path ending =
        certificates.folder(
            folder.resolve("ending"),
            certificates.of(
                PublicKeyInfo.of(keyA.publicKey()),
                until.minusSeconds(60),
                until,
                KeyPurposeId.id_kp_clientAuth),
            keyA);
    CertificateClient client = new CertificateClient(node.url(), ending);
    assertThat(client.get("/v1/ledgers").statusCode()).isEqualTo(200);
    Awaitility.await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(code(client.get("/v1/ledgers"))).isEqualTo("401 certificate_expired"));
  }

  @Test
  void aGatewaysCertificateSpeaksForNobodyEvenIfItsKeyIsAParticipants() throws Exception {
    SigningKey key = SigningKey.generate();
    assertThat(addKey(a, "bank-a", key)).isEqualTo("created");
    // Valid for both ends of a connection, since it does not restrict its usage.
    Path own =
        certificates.folder(
            folder.resolve("gateway"), certificates.of(PublicKeyInfo.of(key.publicKey())), key);
    assertThat(new CertificateClient(node.url(), own).get("/v1/ledgers").statusCode())
        .as("the holder of the gateway's key is bank-a, where the ledger node is asked itself")
        .isEqualTo(200);
    for (String mode : List.of("development", "signed")) {
      Map<String, String> settings =
          settings(Map.of("gateway.ca", own.resolve("ca.crt").toString()));
      settings.put("security.mode", mode);
      settings.put("http.tls.certificate", own.resolve("tls.crt").toString());
      settings.put("http.tls.key", own.resolve("tls.key").toString());
      try (TestNode gateway = TestNode.relayTo(node.url()).set(settings).embed()) {
        CertificateClient through = a.at(gateway.url());
        assertThat(through.get("/health/ready").statusCode()).isEqualTo(200);
        for (HttpResponse<String> refused :
            List.of(
                through.get("/v1/ledgers"),
                through.post(PAY, transfer("stolen-" + mode, "main", "@bank-b/main")),
                through.post("/v1/cluster/leader", "{\"node\":1,\"version\":\"1.1\"}"),
                through.send("DELETE", "/v1/cluster/members/2", null, Map.of()))) {
          assertThat(code(refused)).as(mode).isEqualTo("401 signature_missing");
          assertThat(refused.body()).contains("not through a gateway");
        }
        Map<String, String> signed = new RequestSigner(keyA).sign("GET", "/v1/accounts/main");
        assertThat(json(through.send("GET", "/v1/accounts/main", null, signed)).path("owner"))
            .as("what is signed goes through it as ever")
            .hasToString("\"bank-a\"");
      }
      assertThat(a.get("/v1/transfers/stolen-" + mode).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void commandsAskByCertificate() throws Exception {
    Ran issued = TestNode.command("tls", "issue", pem("a"), "--ca", tls.toString());
    assertThat(issued.exitCode()).as(issued.err()).isZero();
    assertThat(issued.out()).contains("a.crt", KeyIds.text(keyA.id()));
    assertThat(TestNode.command("tls", "issue", pem("a"), "--ca", tls.toString()).err())
        .contains("already exists");
    assertThat(TestNode.command("tls", "issue", pem("operator"), "--ca", tls.toString()).err())
        .isEmpty();
    assertThat(asked("operator", "participant", "list")).contains("bank-a", "bank-b");
    assertThat(
            asked(
                "a",
                "transfer",
                "submit",
                "--ledger",
                "EUR",
                "--debit",
                "main",
                "--credit",
                "@bank-b/main",
                "--amount",
                "0.05",
                "--code",
                "1",
                "--id",
                "by-command"))
        .contains("created");
    Path csv = folder.resolve("transfers.csv");
    Files.writeString(
        csv,
        "id,debit_account,credit_account,amount,currency,code\n"
            + "imported,main,@bank-b/main,0.05,EUR,1\n");
    assertThat(asked("a", "import", "--transfers-file", csv.toString())).contains("transfers");
    assertThat(a.get("/v1/transfers/imported").body())
        .as("ids are the participant's own, as when it signs")
        .contains("\"created\"");
    Ran plain = node.client("status", "--certificate", folder.resolve("a.crt").toString());
    assertThat(plain.exitCode()).isEqualTo(2);
    assertThat(plain.err()).contains("--certificate requires its --key");
  }

  private static String pem(String name) {
    return folder.resolve(name + ".pem").toString();
  }

  /** Output of a command that uses a certificate and signs nothing. */
  private static String asked(String name, String... arguments) {
    String[] all = Arrays.copyOf(arguments, arguments.length + 6);
    System.arraycopy(
        new String[] {
          "--key",
          pem(name),
          "--certificate",
          folder.resolve(name + ".crt").toString(),
          "--tls",
          tls.toString()
        },
        0,
        all,
        arguments.length,
        6);
    Ran ran = node.client(all);
    assertThat(ran.exitCode()).as(ran.err() + ran.out()).isZero();
    return ran.out();
  }
}

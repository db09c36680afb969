package io.tallystick.e2e.security;

import static io.tallystick.system.SignedBanks.add;
import static io.tallystick.system.SignedBanks.transfer;
import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.OfficerSignatures;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of participants on a real node: added, rotated, revoked, recovered, kept. */
@Tag("ci")
class ParticipantKeysTest {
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

  @Test
  void aKeyIsAddedRotatedAndRevoked() throws Exception {
    SigningKey old = SigningKey.generate();
    String keys = "/v1/participants/bank-a/keys";
    assertThat(a.result(keys, add(old, "submit"))).isEqualTo("created");
    assertThat(a.result(keys, add(old, "submit"))).isEqualTo("exists");
    SignedClient oldClient = new SignedClient(node.url(), old);
    assertThat(oldClient.result("/v1/transfers", transfer("k-1", "main", "@/main")))
        .isEqualTo("created");
    SigningKey fresh = SigningKey.generate();
    String rotate =
        "{\"action\":\"rotate\",\"public_key\":\"%s\",\"roles\":[\"submit\"],\"replaces\":\"%s\"}"
            .formatted(PublicKeyText.write(fresh.publicKey()), KeyIds.text(old.id()));
    assertThat(a.result(keys, rotate)).isEqualTo("created");
    assertThat(oldClient.result("/v1/transfers", transfer("k-2", "main", "@/main")))
        .isEqualTo("401 key_expired");
    SignedClient freshClient = new SignedClient(node.url(), fresh);
    assertThat(freshClient.result("/v1/transfers", transfer("k-2", "main", "@/main")))
        .isEqualTo("created");
    String revoke = "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(fresh.id()));
    assertThat(a.result(keys, revoke)).isEqualTo("created");
    assertThat(a.result(keys, revoke)).isEqualTo("exists");
    assertThat(freshClient.result("/v1/transfers", transfer("k-3", "main", "@/main")))
        .isEqualTo("401 key_revoked");
    JsonNode shown = json(a.get(keys)).path("keys");
    assertThat(shown.get(0).path("state").asText()).isEqualTo("revoked");
    assertThat(shown.get(1).path("state").asText()).isEqualTo("replaced");
  }

  @Test
  void keysOfOthersAreNotAnAdministratorsMatter() throws Exception {
    SigningKey key = SigningKey.generate();
    assertThat(a.result("/v1/participants/bank-b/keys", add(key, "submit")))
        .isEqualTo("403 participant_not_yours");
    assertThat(b.result("/v1/participants/bank-b/keys", add(key, "submit")))
        .isEqualTo("not_permitted");
    assertThat(a.result("/v1/participants/bank-a/keys", add(key, "operator")))
        .isEqualTo("not_permitted");
    assertThat(a.refusal("/v1/participants/bank-b")).isEqualTo("404 participant_not_found");
    assertThat(json(a.get("/v1/participants")).path("participants")).hasSize(1);
    assertThat(json(auditor.get("/v1/participants")).path("participants")).hasSizeGreaterThan(3);
  }

  @Test
  void anOpenStreamEndsWithItsReadersKey() throws Exception {
    SignedClient reader = banks.key("bank-b", "read");
    HttpResponse<Stream<String>> open = stream(reader);
    String revoke = "{\"action\":\"revoke\",\"id\":\"%s\"}".formatted(KeyIds.text(reader.key.id()));
    assertThat(operator.result("/v1/participants/bank-b/keys", revoke)).isEqualTo("created");
    assertEndsWith(open, "key_revoked");
  }

  @Test
  void anOpenStreamEndsWithItsReadersRole() throws Exception {
    HttpResponse<Stream<String>> open = stream(banks.participant("readers", "read", "submit"));
    String without =
        "{\"code\":\"readers\",\"name\":\"readers plc\",\"roles\":[\"submit\"],\"version\":2}";
    assertThat(operator.result("/v1/participants", without)).isEqualTo("created");
    assertEndsWith(open, "role_missing");
  }

  private static HttpResponse<Stream<String>> stream(SignedClient reader) throws Exception {
    String target = "/v1/batches/stream";
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + target));
    reader.signer().sign("GET", target).forEach(request::header);
    HttpResponse<Stream<String>> open =
        SignedClient.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofLines());
    assertThat(open.statusCode()).isEqualTo(200);
    return open;
  }

  private static void assertEndsWith(HttpResponse<Stream<String>> open, String code)
      throws Exception {
    assertThat(a.result("/v1/transfers", transfer("seen-" + code, "main", "@/main")))
        .isEqualTo("created");
    assertThat(open.body().filter(line -> line.startsWith("data: {\"code\"")).findFirst())
        .contains("data: {\"code\":\"" + code + "\"}");
  }

  @Test
  void aBodyWithMoreBesideItsRowsThanABatchHoldsIsRefusedAndTheNodeGoesOn() throws Exception {
    String name = "n".repeat(ValueKind.DISPLAY_NAME_BYTES_MAX);
    String body =
        IntStream.range(0, Body.ROWS_MAX)
            .mapToObj(row -> "{\"code\":\"p%d\",\"name\":\"%s\",\"roles\":[]}".formatted(row, name))
            .collect(Collectors.joining(",", "[", "]"));
    assertThat(SignedClient.code(operator.post("/v1/participants", body)))
        .isEqualTo("413 values_too_large");
    assertThat(a.result("/v1/transfers", transfer("after", "main", "@/main"))).isEqualTo("created");
  }

  @Test
  void aKeyWithValidityTimesWorksWithinThem() throws Exception {
    SigningKey later = SigningKey.generate();
    String json = add(later, "submit").replace("}", ",\"not_before\":\"2100-01-01T00:00:00Z\"}");
    assertThat(a.result("/v1/participants/bank-a/keys", json)).isEqualTo("created");
    SignedClient client = new SignedClient(node.url(), later);
    assertThat(client.result("/v1/transfers", transfer("v", "main", "@/main")))
        .isEqualTo("401 key_not_yet_valid");
  }

  @Test
  void asManyOfficersAsAgreedRecoverAParticipant() throws Exception {
    SignedClient first = banks.participant("bank-r", "submit", "admin");
    assertThat(
            operator.result(
                "/v1/participants",
                "{\"code\":\"bank-r\",\"name\":\"bank-r plc\",\"roles\":[\"submit\",\"admin\"],"
                    + "\"recovery_quorum\":2,\"version\":2}"))
        .isEqualTo("created");
    SignedClient[] officers = new SignedClient[3];
    for (int i = 0; i < 3; i++) {
      officers[i] = banks.key("bank-r", "officer");
    }
    SigningKey fresh = SigningKey.generate();
    String keys = "/v1/participants/bank-r/keys";
    byte[] row = new byte[128];
    KeyRequest.begin(row, 0, KeyAction.RECOVER, fresh.id(), "bank-r");
    KeyRequest.brings(row, 0, KeyType.ED25519, Roles.ADMIN, 0, 0);
    KeyRequest.flags(row, 0, KeyRequest.REVOKE_OTHERS);
    byte[] statement = OfficerSignatures.statement(row, 0, fresh.publicKey());
    String one = signature(officers[0], statement);
    String two = signature(officers[2], statement);
    String forged = signature(officers[2], BODY);
    assertThat(officers[0].result(keys, recovery(fresh, one))).isEqualTo("quorum_not_reached");
    assertThat(officers[0].result(keys, recovery(fresh, one + "," + forged)))
        .isEqualTo("403 officer_signature_invalid");
    assertThat(officers[0].result(keys, recovery(fresh, one + "," + two))).isEqualTo("created");
    assertThat(first.refusal("/v1/participants/bank-r")).isEqualTo("401 key_revoked");
    SignedClient recovered = new SignedClient(node.url(), fresh);
    assertThat(recovered.get("/v1/participants/bank-r").statusCode()).isEqualTo(200);
  }

  private static String signature(SignedClient officer, byte[] statement) {
    return "{\"key_id\":\"%s\",\"signature\":\"%s\"}"
        .formatted(
            KeyIds.text(officer.key.id()),
            Base64.getEncoder().encodeToString(officer.key.sign(statement)));
  }

  private static String recovery(SigningKey key, String signatures) {
    return ("{\"action\":\"recover\",\"public_key\":\"%s\",\"roles\":[\"admin\"],"
            + "\"revoke_others\":true,\"signatures\":[%s]}")
        .formatted(PublicKeyText.write(key.publicKey()), signatures);
  }

  @Test
  void aSuspendedParticipantIsLetInAgainWithItsNextVersion() throws Exception {
    SignedClient s = banks.participant("bank-s", "submit");
    String change =
        "{\"code\":\"bank-s\",\"name\":\"s\",\"roles\":[\"submit\"],\"suspended\":%s,\"version\":%d}";
    assertThat(operator.result("/v1/participants", change.formatted(true, 2))).isEqualTo("created");
    assertThat(s.result("/v1/accounts", "{\"id\":\"x\",\"ledger\":\"EUR\",\"code\":1}"))
        .isEqualTo("401 participant_suspended");
    assertThat(operator.result("/v1/participants", change.formatted(false, 2)))
        .isEqualTo("exists_with_different_fields");
    assertThat(operator.result("/v1/participants", change.formatted(false, 3)))
        .isEqualTo("created");
    assertThat(s.result("/v1/accounts", "{\"id\":\"x\",\"ledger\":\"EUR\",\"code\":1}"))
        .isEqualTo("created");
  }

  @Test
  void keysSurviveARestartAndAChainOfThemVerifies(@TempDir Path folder) throws Exception {
    SigningKey root = SigningKey.generate();
    SigningKey bank = SigningKey.generate();
    try (TestNode first = TestNode.in(folder).signed(root).embed()) {
      SignedClient op = new SignedClient(first.url(), root);
      op.result("/v1/ledgers", "{\"code\":\"EUR\"}");
      op.result("/v1/participants", "{\"code\":\"p\",\"name\":\"P\",\"roles\":[\"submit\"]}");
      assertThat(op.result("/v1/participants/p/keys", add(bank, "submit"))).isEqualTo("created");
    }
    Ran verified = TestNode.command("verify", "--data", folder.toString(), "--without-cassandra");
    assertThat(verified.exitCode()).as(verified.err()).isZero();
    try (TestNode second =
        TestNode.in(folder).set(SignedBanks.settings(SigningKey.generate())).embed()) {
      SignedClient client = new SignedClient(second.url(), bank);
      assertThat(client.result("/v1/accounts", "{\"id\":\"x\",\"ledger\":\"EUR\",\"code\":1}"))
          .isEqualTo("created");
      SignedClient op = new SignedClient(second.url(), root);
      assertThat(op.get("/v1/participants/p").statusCode()).isEqualTo(200);
      assertThat(op.get("/v1/accounts/@p%2Fx").body()).contains("\"id\":\"@p/x\"");
    }
    // Changing the setting does not bypass the keys.
    assertThatThrownBy(() -> TestNode.in(folder).embed())
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("signatures_required"));
  }

  @Test
  void withoutAnOperatorSignedRequestsCannotBegin(@TempDir Path folder) {
    assertThatThrownBy(() -> TestNode.in(folder).set(SignedBanks.settings(null)).embed())
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("operator_key_missing"));
  }
}

package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.auth.SignedGate;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.endpoint.gateway.ReplicaWatch;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.participant.SampleMembers;
import io.tallystick.participant.signature.RequestVerifier;
import io.tallystick.participant.signature.SignatureSettings;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures over unusual targets and hosts. Signers may rely on every row of these tables. */
final class SignedTargetsTest {
  private static final long NOW_SECONDS = SampleMembers.ADDED / 1_000_000_000 + 1_000;
  private static final SigningKey KEY = SigningKey.generate();
  private static final String ACCOUNT = "/v1/accounts/a";

  private static ServerUnderTest server;
  private static ApiServer relay;

  @BeforeAll
  static void start() {
    RequestVerifier verifier =
        new RequestVerifier(
            SampleMembers.directory(
                SampleMembers.participant(false),
                SampleMembers.key(1, KEY, Roles.READ, SampleMembers.ADDED, 0, false)),
            SignatureSettings.defaults(),
            () -> NOW_SECONDS * 1_000_000_000);
    ApiSettings usual = ApiSettings.development(0);
    ApiSettings.Binding anyName =
        new ApiSettings.Binding(
            "127.0.0.1", 0, Set.of(), usual.binding().dispatcher(), Optional.empty());
    server =
        new ServerUnderTest(
            usual.withBinding(anyName),
            engine ->
                new SignedGate(
                    verifier, () -> CompletableFuture.completedFuture(0L), Runnable::run, 8));
    ApiSettings settings = usual.withBinding(anyName);
    ReplicaClient client = new ReplicaClient(server.system, settings, true, Optional.empty());
    relay =
        ApiServer.startRelay(
                server.system,
                settings,
                true,
                server.engine,
                new ReplicaWatch(
                    () -> List.of(URI.create("http://127.0.0.1:" + server.port)), client),
                client,
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
            .toCompletableFuture()
            .join();
  }

  @AfterAll
  static void stop() {
    relay.stop().toCompletableFuture().join();
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          Ledger.Example ledger.example
          ledger:80 ledger
          ledger:443 ledger:443
          ledger:0 ledger
          ledger:00081 ledger:81
          ledger:65535 ledger:65535
          %4Cedger ledger
          ledger_1. ledger_1.
          a!$&()*+,;=~ a!$&()*+,;=~
          01.2.3.256 01.2.3.256
          [::1] [::1]
          [::ABC]:81 [::abc]:81
          [0:0:0:0:0:0:0:1]:80 [0:0:0:0:0:0:0:1]
          [::ffff:1.2.3.4] [::ffff:1.2.3.4]
          """)
  void authorityIsNormalised(String host, String authority) throws IOException {
    assertThat(get(host, ACCOUNT, authority, ACCOUNT)).isEqualTo("404 account_not_found a");
  }

  @ParameterizedTest
  @CsvSource({
    "a:",
    "a:x",
    "a:65536",
    "a:000080",
    "a b",
    "ä",
    "a%4",
    "::1",
    "[x]",
    "[::1%25e]",
    "''",
    ":81",
    "a%0Ab",
    "a%3A81",
    "a/b",
    "a?b",
    "a#b",
    "a@b"
  })
  void malformedHostIsRefused(String host) throws IOException {
    assertThat(get(host, ACCOUNT, host, ACCOUNT)).isEqualTo("400 request_malformed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          /v1/accounts/%61 -> 404 account_not_found a
          /v1/accounts/a%2fb -> 404 account_not_found a/b
          /v1/accounts/a+b -> 400 id_malformed a+b
          /v1/accounts/a;b=c -> 400 id_malformed a;b=c
          /v1/accounts/a%2541 -> 400 id_malformed a%41
          /v1/accounts/%c3%a4 -> 404 account_not_found ä
          /v1/accounts/a|[b]{^}`<>\\ -> 400 id_malformed a|[b]{^}`<>\\
          /v1/accounts/a#b -> 400 request_malformed
          //v1//accounts//a -> 404 account_not_found a
          /../v1/./accounts/b/../a -> 404 account_not_found a
          /v1/accounts/b/%2E%2e/a -> 404 account_not_found a
          /v1/accounts//../a -> 404 account_not_found a
          /v1/accounts/a/ -> 404 path_unknown
          /v1/accounts/a/. -> 404 path_unknown
          /v1/accounts/a? -> 404 account_not_found a
          /v1/accounts/-?id=a=b -> 400 id_malformed a=b
          /v1/accounts/-?id=a;b -> 400 id_malformed a;b
          /v1/accounts/-?%69d=a+b%2B%26 -> 400 id_malformed a b+&
          /v1/accounts/-?id=a?b/[c]| -> 400 id_malformed a?b/[c]|
          /v1/accounts/-?id=a#b -> 400 request_malformed
          /v1/accounts/a?& -> 400 parameter_unknown
          /v1/accounts/a?consistency=local& -> 400 parameter_unknown
          /v1/accounts/a?consistency -> 400 parameter_malformed
          /v1/accounts/a% -> 400 request_malformed
          /v1/accounts/%zz -> 400 request_malformed
          /v1/accounts/ä -> 400 request_malformed
          /v1/accounts/-?id=%-1 -> 400 request_malformed
          /v1/accounts/a#%4 -> 400 request_malformed
          """)
  void targetIsSignedAsSentAndRoutedDecoded(String target, String response) throws IOException {
    assertThat(get("h", target, "h", target)).isEqualTo(response);
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP://Other:80/v1/accounts/a, other",
    "http://other:81/v1/accounts/a, other:81",
    "https://other:443/v1/accounts/a, other:443",
    "http://user:word@other/v1/accounts/a, other"
  })
  void absoluteTargetOverridesTheHost(String target, String authority) throws IOException {
    assertThat(get("h", target, authority, ACCOUNT)).isEqualTo("404 account_not_found a");
  }

  @Test
  void absoluteTargetHasTheDefaultPortOfItsOwnScheme() throws IOException {
    assertThat(problem(server.port, request("h", "https://other" + ACCOUNT, "other:443", ACCOUNT)))
        .isEqualTo("404 account_not_found a");
  }

  @ParameterizedTest
  @CsvSource({
    "http:/v1/accounts/b#://h/v1/accounts/a",
    "http://h#/v1/accounts/a",
    "http:/v1/accounts/-?id=b://h/v1/accounts/a",
    "v1/accounts/b/://h/v1/accounts/a",
    "v1/accounts/a",
    "http:///v1/accounts/a",
    "http://:80/v1/accounts/a",
    "http://user@/v1/accounts/a",
    "ftp://h/v1/accounts/a"
  })
  void targetThatIsNeitherPathNorHttpUriIsRefused(String target) throws IOException {
    assertThat(get("h", target, "h", ACCOUNT)).isEqualTo("400 request_malformed");
  }

  @Test
  void signatureOverAnotherSpellingIsInvalid() throws IOException {
    assertThat(get("h", "/v1/accounts/%61", "h", ACCOUNT)).startsWith("401 signature_invalid");
    assertThat(get("h", "/v1/./accounts/a", "h", ACCOUNT)).startsWith("401 signature_invalid");
    assertThat(get("H:80", ACCOUNT, "H:80", ACCOUNT)).startsWith("401 signature_invalid");
  }

  /** Returns the problem's status, code and value, which must be the same through a relay. */
  private static String get(String host, String target, String authority, String signedTarget)
      throws IOException {
    String request = request(host, target, authority, signedTarget);
    String direct = problem(server.port, request);
    assertThat(problem(relay.address().getPort(), request)).as("through a relay").isEqualTo(direct);
    return direct;
  }

  private static String request(String host, String target, String authority, String signedTarget) {
    return "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s\r\n"
        .formatted(target, host, signatureFields(authority, signedTarget));
  }

  private static String problem(int port, String request) throws IOException {
    String response = ServerUnderTest.raw(port, request);
    JsonNode problem = Json.mapper().readTree(response.substring(response.indexOf("\r\n\r\n")));
    return "%s %s %s"
        .formatted(
            problem.path("status"), problem.path("code").asText(), problem.path("value").asText())
        .strip();
  }

  private static String signatureFields(String authority, String target) {
    String input =
        new RequestSigner(KEY, () -> NOW_SECONDS)
            .sign("GET", target)
            .get("Signature-Input")
            .replace("sig1=(", "(\"@authority\" ");
    String[] parts = target.split("\\?", 2);
    String base =
        "\"@authority\": %s\n\"@method\": GET\n\"@path\": %s\n%s\"@signature-params\": %s"
            .formatted(
                authority,
                parts[0],
                parts.length == 1 ? "" : "\"@query\": ?" + parts[1] + "\n",
                input);
    byte[] signature = KEY.sign(base.getBytes(StandardCharsets.UTF_8));
    return "Signature-Input: sig1=%s\r\nSignature: sig1=:%s:\r\n"
        .formatted(input, Base64.getEncoder().encodeToString(signature));
  }
}

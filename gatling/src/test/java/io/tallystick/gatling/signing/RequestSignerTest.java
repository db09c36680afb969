package io.tallystick.gatling.signing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.gatling.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A signature covers method, path, query and body, and verifies with the key. */
final class RequestSignerTest {
  private static final String KEY_ID = "7532bb0ecd5f7e3af54caa15c43253cf";

  @Test
  void theBaseIsThatOfRfc9421(@TempDir Path folder) throws Exception {
    KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    String pem = Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded());
    // Readable by others, as a key in a checkout is.
    Path file =
        Files.writeString(
            folder.resolve("key.pem"),
            "-----BEGIN PRIVATE KEY-----\n" + pem + "\n-----END PRIVATE KEY-----\n");
    Settings settings = new Settings(Map.of("key", file.toString(), "keyId", KEY_ID)::get);
    byte[] body = "{\"hello\": \"world\"}".getBytes(StandardCharsets.US_ASCII);
    Map<String, String> headers =
        RequestSigner.of(settings).orElseThrow().headers("POST", "/v1/transfers?a=b", body);
    String parameters = headers.get("Signature-Input").substring("sig1=".length());
    assertThat(parameters)
        .startsWith("(\"@method\" \"@path\" \"@query\" \"content-digest\");created=")
        .containsPattern(";created=[0-9]{10};nonce=\"[A-Za-z0-9_-]{22}\";keyid=")
        .endsWith(";keyid=\"" + KEY_ID + "\";alg=\"ed25519\"");
    // The digest shown in docs/operate/security/access.md.
    String digest = "sha-256=:X48E9qOokqqrvdts8nOJRJN3OWDUoyWxBf7kbu9DBPE=:";
    assertThat(headers)
        .containsEntry("Content-Digest", digest)
        .containsEntry("Signature-Input", "sig1=" + parameters);
    String base =
        "\"@method\": POST\n\"@path\": /v1/transfers\n\"@query\": ?a=b\n\"content-digest\": "
            + digest
            + "\n\"@signature-params\": "
            + parameters;
    Signature verifier = Signature.getInstance("Ed25519");
    verifier.initVerify(keys.getPublic());
    verifier.update(base.getBytes(StandardCharsets.US_ASCII));
    String text = headers.get("Signature");
    assertThat(text).startsWith("sig1=:").endsWith(":");
    byte[] signature = Base64.getDecoder().decode(text.substring(6, text.length() - 1));
    assertThat(verifier.verify(signature)).isTrue();
  }

  @Test
  void whatIsNoKeyIsRefusedWithoutBeingShown(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("key.pem"), "secret");
    Settings settings = new Settings(Map.of("key", file.toString(), "keyId", KEY_ID)::get);
    assertThatThrownBy(() -> RequestSigner.of(settings))
        .hasMessageContaining("must be a readable Ed25519 private key")
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }

  @Test
  void withoutAKeyNothingIsSigned() {
    assertThat(RequestSigner.of(new Settings(name -> null))).isEmpty();
  }
}

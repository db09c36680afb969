package io.tallystick.gatling.signing;

import io.gatling.http.client.Request;
import io.tallystick.base.TallystickException;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Signs Gatling's requests with the signer that the Java client uses. Thread-safe. */
public final class RequestSigner {
  private static final int KEY_ID_HEX_DIGITS = 32;

  private final io.tallystick.protocol.signature.RequestSigner signer;

  private RequestSigner(SigningKey key, Optional<String> keyId) {
    signer =
        new io.tallystick.protocol.signature.RequestSigner(
            key, keyId.map(KeyIds::parse).orElse(key.id()), () -> Instant.now().getEpochSecond());
  }

  /** The signer with the key file {@code key}; empty if the parameter is not set. */
  public static Optional<RequestSigner> of(Settings settings) {
    Optional<Path> file = settings.file("key");
    Optional<String> id = settings.hex("keyId", KEY_ID_HEX_DIGITS);
    return file.map(path -> new RequestSigner(read(path), id));
  }

  static RequestSigner of(Path file) {
    return new RequestSigner(read(file), Optional.empty());
  }

  private static SigningKey read(Path file) {
    try {
      return KeyFile.readShared(file);
    } catch (IOException | TallystickException e) {
      // No cause: it may quote the file's content.
      throw new IllegalArgumentException(
          "-Dkey=" + file + ": must be a readable Ed25519 private key in PKCS#8 PEM");
    }
  }

  /** Adds the signature headers to a Gatling request. */
  public Request sign(Request request) {
    byte[] body = request.getBody() == null ? null : request.getBody().getBytes();
    String query = request.getUri().getQuery();
    String target = request.getUri().getPath() + (query == null ? "" : "?" + query);
    headers(request.getMethod().name(), target, body)
        .forEach((name, value) -> request.getHeaders().set(name, value));
    return request;
  }

  /**
   * The signature headers of a request.
   *
   * @param target path and query, percent-encoded as sent
   * @param body null for none
   */
  public Map<String, String> headers(String method, String target, byte[] body) {
    return body == null
        ? signer.sign(method, target)
        : signer.sign(method, target, body, body.length);
  }
}

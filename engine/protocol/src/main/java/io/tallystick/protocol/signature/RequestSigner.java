package io.tallystick.protocol.signature;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Signs requests in the form that {@code RequestVerifier} requires. Thread-safe. */
public final class RequestSigner {
  private static final int NONCE_BYTES = 16;
  private static final String LABEL = "sig1";

  private final SigningKey key;
  private final Id keyId;
  private final LongSupplier nowSeconds;
  private final SecureRandom random = new SecureRandom();

  /** Uses the system clock. */
  public RequestSigner(SigningKey key) {
    this(key, () -> System.currentTimeMillis() / 1_000);
  }

  /**
   * @param nowSeconds clock, in seconds since 1970
   */
  public RequestSigner(SigningKey key, LongSupplier nowSeconds) {
    this(key, key.id(), nowSeconds);
  }

  /**
   * @param keyId the id under which the server looks up the key
   * @param nowSeconds clock, in seconds since 1970
   */
  public RequestSigner(SigningKey key, Id keyId, LongSupplier nowSeconds) {
    this.key = key;
    this.keyId = keyId;
    this.nowSeconds = nowSeconds;
  }

  public SigningKey key() {
    return key;
  }

  /**
   * The headers for a request without a body.
   *
   * @param target path and query, percent-encoded as sent
   */
  public Map<String, String> sign(String method, String target) {
    return sign(method, target, null, 0, nonce());
  }

  /** The headers for a request whose body is the first {@code length} bytes. */
  public Map<String, String> sign(String method, String target, byte[] body, int length) {
    return sign(method, target, body, length, nonce());
  }

  /** The same with a given nonce, for a retry. */
  public Map<String, String> sign(
      String method, String target, byte[] body, int length, String nonce) {
    int mark = target.indexOf('?');
    List<String> components = new ArrayList<>();
    components.add(SignatureBase.METHOD);
    components.add(SignatureBase.PATH);
    if (mark >= 0) {
      components.add(SignatureBase.QUERY);
    }
    Map<String, String> headers = new LinkedHashMap<>();
    if (body != null) {
      components.add(ContentDigest.FIELD);
      headers.put("Content-Digest", ContentDigest.write(body, length));
    }
    Map<String, Object> parameters = new LinkedHashMap<>();
    parameters.put("created", nowSeconds.getAsLong());
    parameters.put("nonce", nonce);
    parameters.put("keyid", KeyIds.text(keyId));
    parameters.put("alg", key.type().wireName());
    String text = SignatureParameters.write(components, parameters);
    SignedMessage message =
        new Outgoing(
            method,
            mark < 0 ? target : target.substring(0, mark),
            mark < 0 ? null : target.substring(mark + 1),
            headers.get("Content-Digest"));
    byte[] signature = key.sign(SignatureBase.of(message, components, text));
    headers.put("Signature-Input", LABEL + "=" + text);
    headers.put("Signature", LABEL + "=:" + Base64.getEncoder().encodeToString(signature) + ":");
    return headers;
  }

  /** A new random nonce. */
  public String nonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(nonce);
  }

  private record Outgoing(String method, String path, String query, String digest)
      implements SignedMessage {
    @Override
    public String authority() {
      return "";
    }

    @Override
    public List<String> field(String name) {
      return name.equals(ContentDigest.FIELD) ? List.of(digest) : List.of();
    }
  }
}

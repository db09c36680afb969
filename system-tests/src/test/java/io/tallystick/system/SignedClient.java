package io.tallystick.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Sends requests signed with a key. */
public final class SignedClient {
  public static final HttpClient HTTP = HttpClient.newHttpClient();
  public static final String TRANSFERS = "application/vnd.tallystick.transfers";

  private final URI url;
  public final SigningKey key;
  private final RequestSigner signer;

  public SignedClient(URI url, SigningKey key) {
    this.url = url;
    this.key = key;
    this.signer = new RequestSigner(key);
  }

  public RequestSigner signer() {
    return signer;
  }

  public URI url() {
    return url;
  }

  /** The Java client with this key; the caller closes it. */
  public LedgerClient ledger() {
    return LedgerClient.connect(ClientOptions.of(url).signedBy(key));
  }

  /** Writes the key as a file for {@code --key}. */
  public Path writeKey(Path file) throws IOException {
    KeyFile.write(file, key);
    return file;
  }

  /** The same key for another server. */
  public SignedClient at(URI other) {
    return new SignedClient(other, key);
  }

  public static HttpResponse<String> send(
      URI url, String method, String target, String type, byte[] body, Map<String, String> headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + target))
            .method(
                method,
                body == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body));
    headers.forEach(request::header);
    if (body != null) {
      request.header("Content-Type", type);
    }
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  public HttpResponse<String> get(String target) throws IOException, InterruptedException {
    return Patience.answer(() -> send(url, "GET", target, null, null, signer.sign("GET", target)));
  }

  public HttpResponse<String> head(String target) throws IOException, InterruptedException {
    return send(url, "HEAD", target, null, null, signer.sign("HEAD", target));
  }

  public HttpResponse<String> post(String target, String json)
      throws IOException, InterruptedException {
    return post(target, "application/json", json.getBytes(StandardCharsets.UTF_8));
  }

  public HttpResponse<String> post(String target, String type, byte[] body)
      throws IOException, InterruptedException {
    return Patience.answer(
        () ->
            send(url, "POST", target, type, body, signer.sign("POST", target, body, body.length)));
  }

  /** The result of the only row of a submission. */
  public String result(String target, String json) throws IOException, InterruptedException {
    HttpResponse<String> answer = post(target, json);
    JsonNode document = json(answer);
    return answer.statusCode() == 200
        ? document.path("result").asText()
        : answer.statusCode() + " " + document.path("code").asText();
  }

  /** Status and error code of a read. */
  public String refusal(String target) throws IOException, InterruptedException {
    return code(get(target));
  }

  public static String code(HttpResponse<String> answer) throws IOException {
    return answer.statusCode() + " " + json(answer).path("code").asText();
  }

  public static JsonNode json(HttpResponse<String> answer) throws IOException {
    return Json.mapper().readTree(answer.body());
  }
}

package io.tallystick.e2e.security;

import static io.tallystick.system.SignedClient.json;

import io.tallystick.config.tls.ClientTls;
import io.tallystick.system.SignedClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;

/** Sends unsigned requests over TLS with a client certificate. */
final class CertificateClient {
  private final URI url;
  private final HttpClient http;

  /**
   * @param tls folder with the certificate
   */
  CertificateClient(URI url, Path tls) {
    this(
        url,
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(ClientTls.of(tls))
            .build());
  }

  private CertificateClient(URI url, HttpClient http) {
    this.url = url;
    this.http = http;
  }

  /** The same client for another server. */
  CertificateClient at(URI other) {
    return new CertificateClient(other, http);
  }

  HttpResponse<String> send(String method, String target, String json, Map<String, String> headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + target))
            .method(
                method,
                json == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(json));
    headers.forEach(request::header);
    if (json != null) {
      request.header("Content-Type", "application/json");
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> get(String target) throws Exception {
    return send("GET", target, null, Map.of());
  }

  HttpResponse<String> post(String target, String json) throws Exception {
    return send("POST", target, json, Map.of());
  }

  /** The result of the only row of a submission, or status and code of a refusal. */
  String result(String target, String json) throws Exception {
    HttpResponse<String> answer = post(target, json);
    return answer.statusCode() == 200
        ? json(answer).path("result").asText()
        : SignedClient.code(answer);
  }
}

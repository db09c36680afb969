package io.tallystick.program.console;

import io.tallystick.client.ClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The title band of the ledger's console, which a program's pages show too. Thread-safe. */
final class LedgerBand {
  /** The same on the ledger and on a program. */
  static final String PATH = "/console/title.json";

  private static final int OK = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final HttpClient http;
  private final HttpRequest request;
  private volatile String latest;

  LedgerBand(ClientOptions ledger) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    ledger.tls().ifPresent(builder::sslContext);
    this.http = builder.build();
    this.request = HttpRequest.newBuilder(URI.create(ledger.url() + PATH)).timeout(TIMEOUT).build();
  }

  /** The ledger's JSON. During an outage it is the last one, and empty if there never was one. */
  Optional<String> json() {
    return ledgerResponds() || latest != null
        ? Optional.of(Objects.requireNonNullElse(latest, "{}"))
        : Optional.empty();
  }

  /** Asks once, without retries. A refusal is a response too. */
  boolean ledgerResponds() {
    try {
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == OK) {
        latest = answer.body();
      }
      return true;
    } catch (IOException away) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

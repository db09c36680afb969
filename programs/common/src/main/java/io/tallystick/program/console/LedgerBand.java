package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The title band of the ledger's console, which a program's pages show too. Thread-safe. */
final class LedgerBand {
  /** The same on the ledger and on a program. */
  static final String PATH = "/console/title.json";

  private static final int OK = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final HttpClient http;
  private final Supplier<URI> node;
  private volatile String latest;

  LedgerBand(ClientOptions ledger, Supplier<URI> node) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    ledger.tls().ifPresent(builder::sslContext);
    this.http = builder.build();
    this.node = node;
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
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(node.get() + PATH)).timeout(TIMEOUT).build();
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == OK) {
        latest = answer.body();
      }
      return true;
    } catch (IOException | TallystickException away) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

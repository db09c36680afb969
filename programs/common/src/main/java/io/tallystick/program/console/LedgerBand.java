package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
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
  private volatile Optional<String> latest = Optional.empty();

  LedgerBand(HttpClient http, Supplier<URI> node) {
    this.http = http;
    this.node = node;
  }

  /** The ledger's JSON. During an outage it is the last one, and empty if there never was one. */
  Optional<String> json() {
    return ledgerResponds() ? Optional.of(latest.orElse("{}")) : latest;
  }

  /** Asks once, without retries. A refusal is a response too. */
  boolean ledgerResponds() {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(node.get() + PATH)).timeout(TIMEOUT).build();
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == OK) {
        latest = Optional.of(answer.body());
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

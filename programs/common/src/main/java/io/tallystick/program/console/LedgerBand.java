package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The title band of the ledger's console, which a program's pages show too. Thread-safe. */
final class LedgerBand {
  /** The same on the ledger and on a program. */
  static final String PATH = "/console/title.json";

  private static final int OK = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final ApiClient ledger;
  private volatile Optional<String> latest = Optional.empty();

  LedgerBand(ApiClient ledger) {
    this.ledger = ledger;
  }

  /** The ledger's JSON. During an outage it is the last one, and empty if there never was one. */
  Optional<String> json() {
    return ledgerResponds() ? Optional.of(latest.orElse("{}")) : latest;
  }

  /** Asks once, without retries. A refusal is a response too. */
  boolean ledgerResponds() {
    try {
      Reply answer = ledger.forward(PATH, Map.of(), Optional.empty(), TIMEOUT);
      if (answer.status() == OK) {
        latest = Optional.of(new String(answer.body(), StandardCharsets.UTF_8));
      }
      return true;
    } catch (IOException | TallystickException away) {
      return false;
    }
  }
}

package io.tallystick.program.remote;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.time.Duration;

/**
 * The first request to a ledger. Later requests are retried for minutes, so that a program survives
 * a restart of the server; a wrong address is reported at once.
 */
public final class FirstAnswer {
  /** For all attempts together. The last one may take up to the connection timeout of 5 s. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private FirstAnswer() {}

  /**
   * Returns after the ledger's first response. Fails within about 10 s, such as with {@code
   * unreachable}.
   */
  public static void await(ClientOptions options) {
    try (LedgerClient client =
        LedgerClient.connect(options.retryFor(PATIENCE).answerWithin(PATIENCE))) {
      client.ledgers();
    }
  }
}

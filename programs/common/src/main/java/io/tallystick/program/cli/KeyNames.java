package io.tallystick.program.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.remote.RemoteLedger;
import java.time.Duration;
import java.util.Optional;

/** The names that the policy of control gives to keys. */
public final class KeyNames {
  private KeyNames() {}

  /** Asks once, since a step that needs no approval also works while the policy cannot be read. */
  public static Optional<String> of(ClientOptions ledger, String key) {
    try (LedgerClient own = LedgerClient.connect(ledger.retryFor(Duration.ZERO))) {
      return Optional.ofNullable(
          new RemoteLedger(own, any -> false).approvalPolicy().keyNames().get(key));
    } catch (TallystickException unavailable) {
      return Optional.empty();
    }
  }
}

package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Reply;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Forwards readers' requests, and keeps the ledger's silence apart from other I/O failures. */
final class LedgerRequests {
  private LedgerRequests() {}

  static Reply forward(
      ApiClient ledger,
      String target,
      Map<String, String> headers,
      Optional<byte[]> body,
      Duration timeout) {
    try {
      return ledger.forward(target, headers, body, timeout);
    } catch (IOException noResponse) {
      throw unreachable();
    }
  }

  static TallystickException unreachable() {
    return ProgramError.LEDGER_UNREACHABLE.error("The ledger does not respond.");
  }
}

package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.program.cli.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Logs a failure unless it was the latest one, since an outage causes thousands. Thread-safe. */
final class FailureLog {
  private final Consumer<String> lines;
  private final AtomicReference<String> latest = new AtomicReference<>("");

  FailureLog(Consumer<String> lines) {
    this.lines = lines;
  }

  /** Returns the response code for a message that has failed so. */
  ResponseCode report(Throwable thrown) {
    Exception failure = thrown instanceof Exception known ? known : new CompletionException(thrown);
    String line = Failures.line(failure);
    if (!line.equals(latest.getAndSet(line))) {
      lines.accept(line);
    }
    return Failures.isOutage(failure) ? ResponseCode.LEDGER_UNAVAILABLE : ResponseCode.SYSTEM_ERROR;
  }
}

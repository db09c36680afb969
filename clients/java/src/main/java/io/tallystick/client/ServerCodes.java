package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.NotEntered;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Beside {@link NotEntered}, the codes from which a caller may conclude that the ledger does not
 * have a transfer, and pay again under another id.
 */
final class ServerCodes {
  /** With status 408. */
  static final Set<String> TIMED_OUT = Set.of("head_timeout", "body_timeout");

  /** With status 404. Not {@code path_unknown}: a wrong address says nothing about the ledger. */
  static final Set<String> ABSENT =
      Set.of(
          "account_not_found",
          "transfer_not_found",
          "batch_not_found",
          "ledger_not_found",
          "approval_not_found",
          "participant_not_found");

  private ServerCodes() {}

  /** The result of a read; empty if the server reports that there is no such thing. */
  static <T> Optional<T> unlessAbsent(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (TallystickException problem) {
      if (problem.kind() == ErrorKind.NOT_FOUND && ABSENT.contains(problem.code())) {
        return Optional.empty();
      }
      throw problem;
    }
  }
}

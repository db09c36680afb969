package io.tallystick.program.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.ledger.ApprovalPolicy.Flaw;
import io.tallystick.program.ledger.Ledger;
import java.time.Duration;
import java.util.Optional;

/**
 * Raises an alarm when a server starts under a flawed policy of control, or the policy becomes one.
 */
public final class PolicyWatch {
  private static final Duration BETWEEN_READS = Duration.ofMinutes(1);

  private final Ledger ledger;
  private final ServerLog log;
  private Optional<Flaw> reported = Optional.empty();

  PolicyWatch(Ledger ledger, ServerLog log) {
    this.ledger = ledger;
    this.log = log;
  }

  /** Adds the task. It needs a thread of its own, since it waits while policies are unavailable. */
  public static void start(Scheduler tasks, Ledger ledger, ServerLog log) {
    tasks.every(BETWEEN_READS, Attempts.of(new PolicyWatch(ledger, log)::check, log));
  }

  void check() {
    Optional<Flaw> found;
    try {
      found = ledger.approvalPolicy().flaw();
    } catch (TallystickException problem) {
      // No step passes meanwhile, and the other tasks report an outage of the ledger.
      if (problem.kind() == ErrorKind.UNAVAILABLE) {
        return;
      }
      throw problem;
    }
    if (found.isPresent() && !found.equals(reported)) {
      Flaw flaw = found.get();
      log.alarm("alarm: " + flaw.text(), flaw.code(), flaw.text());
    }
    reported = found;
  }
}

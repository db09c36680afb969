package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.policy.Approval;
import java.util.Optional;

/**
 * Reports the state of a request to its submitter, and never opens one. A request whose id a
 * refusal has used up can no longer settle, so it is ended first. Confined to the actor's thread.
 */
final class Inquiries {
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ApprovalRequests approvals;

  Inquiries(
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ApprovalRequests approvals) {
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.approvals = approvals;
  }

  void answer(AccountCommand.Inquire ask) {
    Optional<Approval> waiting = RequestStates.waiting(handler.state(), ask.rows());
    if (waiting.isEmpty()) {
      report(ask);
      return;
    }
    host.await(
        engine.transfer(RequestStates.firstId(ask.rows())),
        stored -> {
          stored
              .filter(record -> StoredRecord.type(record, 0) == RecordType.TRANSFER_REFUSED)
              .ifPresent(refusal -> end(waiting.get(), StoredRecord.result(refusal, 0)));
          host.whenFree(() -> report(ask));
        },
        problem ->
            ask.reply()
                .failed(GuardedAccount.policyUnavailable("the ledger cannot be read", problem)));
  }

  /** A request that is being submitted ends with the ledger's result instead. */
  private void end(Approval waiting, int result) {
    if (waiting.kind() == Approval.Kind.CHAIN) {
      approvals.chains().end(new AccountCommand.EndWait(waiting.what(), false, result));
    } else if (!approvals.transfers().isUnderWay(waiting)) {
      // If the write fails, the request ends with its last approval or its expiry.
      host.persist(
          new GuardEvent.Ended(waiting.what(), GuardEvent.End.SETTLED, result),
          () -> {},
          problem -> {});
    }
  }

  private void report(AccountCommand.Inquire ask) {
    ask.reply()
        .document(false, RequestStates.of(handler.state(), ask.rows(), engine.now()).document());
  }
}

package io.tallystick.queue.cli;

import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The queue's single payments, for their command and for a server. */
record QueueSteps(Ledger ledger, InstantSource clock) {
  /** Empty while the payment waits for approval. */
  Optional<Entry> submit(Payment payment, ImportApprovals approvals) {
    List<String> arguments =
        List.of(
            payment.name().toString(),
            payment.payee(),
            Long.toString(payment.amount()),
            payment.currency(),
            payment.priority().name(),
            payment.times().notBefore().toString(),
            payment.times().notAfter().toString());
    return approvals.change(
        Subject.PAYMENTS,
        () -> PaymentFile.shown(List.of(payment)),
        arguments,
        () -> new QueueDesk(ledger, clock).enter(payment));
  }

  void submitApproved(List<String> arguments, ImportApprovals approvals) {
    submit(
        new Payment(
            PaymentName.parse(arguments.get(0)),
            arguments.get(1),
            Long.parseLong(arguments.get(2)),
            arguments.get(3),
            Priority.valueOf(arguments.get(4)),
            new Payment.Times(Instant.parse(arguments.get(5)), Instant.parse(arguments.get(6)))),
        approvals);
  }
}

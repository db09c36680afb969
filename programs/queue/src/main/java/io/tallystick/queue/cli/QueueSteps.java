package io.tallystick.queue.cli;

import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.QueueFunding;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queue's single payments and pay-outs, for their commands and for a server. */
record QueueSteps(Ledger ledger, InstantSource clock) {
  /** How a server carries them out after their approval. */
  Map<Subject, ApprovedChanges.Change> approved() {
    return Map.of(Subject.PAYMENTS, this::submitApproved, Subject.QUEUE_PAY_OUT, this::payApproved);
  }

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

  private void submitApproved(List<String> arguments, ImportApprovals approvals) {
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

  /** The money moves after the approval, not with it, so that all checks apply at that time. */
  PaymentOutcome payOut(QueueFunding.Money money, String who, ImportApprovals approvals) {
    QueueFunding funding = new QueueFunding(ledger);
    if (!approvals.isRequired() || funding.isPaidOut(money)) {
      return funding.payOut(money, who);
    }
    funding.requirePayable(money);
    List<String> arguments =
        List.of(money.name().toString(), money.currency(), Long.toString(money.amount()), who);
    return approvals
        .change(
            Subject.QUEUE_PAY_OUT, () -> shown(money), arguments, () -> funding.payOut(money, who))
        .orElse(PaymentOutcome.WAITING);
  }

  private static ShownRows shown(QueueFunding.Money money) {
    String amount = Money.named(money.amount(), money.currency());
    return new ShownRows()
        .name(money.name() + ", " + amount)
        .add("Pays out %s to %s.".formatted(amount, money.name().payer()));
  }

  private void payApproved(List<String> arguments, ImportApprovals approvals) {
    QueueFunding.Money money =
        new QueueFunding.Money(
            PaymentName.parse(arguments.get(0)),
            arguments.get(1),
            Long.parseLong(arguments.get(2)));
    payOut(money, arguments.get(3), approvals);
  }
}

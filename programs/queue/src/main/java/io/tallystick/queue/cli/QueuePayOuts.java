package io.tallystick.queue.cli;

import io.tallystick.program.approval.ApprovedImports;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.treasury.BookingMarks;
import io.tallystick.program.treasury.PossibleDuplicate;
import io.tallystick.queue.settle.QueueFunding;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.payment.PaymentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The queue's pay-outs, for their command and for a server. */
final class QueuePayOuts {
  private final Ledger ledger;
  private final Path folder;
  private final QueueFunding funding;
  private final BookingMarks marks;

  QueuePayOuts(Ledger ledger, Path folder) {
    this.ledger = ledger;
    this.folder = folder;
    this.funding = new QueueFunding(ledger);
    this.marks = new BookingMarks(ledger, "queue", QueueAccounts.none(), folder, List.of());
  }

  /** See {@link BookingMarks#requireBookings}. */
  void requireBookings() throws IOException {
    marks.requireBookings();
  }

  /**
   * @param isFurther whether the operator has stated that an equal pay-out is no duplicate
   */
  PaymentOutcome request(QueueFunding.Money money, String who, boolean isFurther)
      throws IOException {
    requireBookings();
    ShownRows shown = shown(money);
    Optional<PossibleDuplicate> doubt = doubt(money);
    if (doubt.isPresent() && !isFurther) {
      throw doubt.get().refusal(amount(money), money.name().payer());
    }
    doubt.map(PossibleDuplicate::warning).ifPresent(shown::warn);
    return pay(money, who, shown, new ImportApprovals(ledger));
  }

  void payApproved(List<String> arguments, ImportApprovals approvals) throws IOException {
    requireBookings();
    QueueFunding.Money money =
        new QueueFunding.Money(
            PaymentName.parse(arguments.get(0)),
            arguments.get(1),
            Long.parseLong(arguments.get(2)));
    pay(money, arguments.get(3), shown(money), approvals);
  }

  /** Empty for the repeat of a pay-out that is booked or under way. */
  private Optional<PossibleDuplicate> doubt(QueueFunding.Money money) {
    // Requests before bookings, so that one which is booked meanwhile is not missed.
    Set<PaymentName> equal = new LinkedHashSet<>();
    String ending = ", " + amount(money);
    for (ImportRequested request : new ApprovedImports(ledger).underWay(Subject.QUEUE_PAY_OUT)) {
      String title = request.summary();
      if (title.endsWith(ending)) {
        equal.add(PaymentName.parse(title.substring(0, title.length() - ending.length())));
      }
    }
    equal.addAll(funding.recentlyPaidOut(money));
    equal.removeIf(other -> !other.payer().equals(money.name().payer()));
    if (equal.isEmpty() || equal.contains(money.name()) || funding.isPaidOut(money)) {
      return Optional.empty();
    }
    return Optional.of(PossibleDuplicate.of(equal.stream().map(PaymentName::reference)));
  }

  private PaymentOutcome pay(
      QueueFunding.Money money, String who, ShownRows shown, ImportApprovals approvals)
      throws IOException {
    marks.requirePlace();
    // A folder that cannot be created must fail before the booking.
    Files.createDirectories(folder);
    PaymentOutcome outcome = book(money, who, shown, approvals);
    marks.mark(funding.payOutId(money));
    return outcome;
  }

  /** The money moves after the approval, not with it, so that all checks apply at that time. */
  private PaymentOutcome book(
      QueueFunding.Money money, String who, ShownRows shown, ImportApprovals approvals) {
    if (!approvals.isRequired() || funding.isPaidOut(money)) {
      return funding.payOut(money, who);
    }
    funding.requirePayable(money);
    List<String> arguments =
        List.of(money.name().toString(), money.currency(), Long.toString(money.amount()), who);
    return approvals
        .change(Subject.QUEUE_PAY_OUT, () -> shown, arguments, () -> funding.payOut(money, who))
        .orElse(PaymentOutcome.WAITING);
  }

  /** {@link #doubt} reads the name. An approval binds only the sentence. */
  private static ShownRows shown(QueueFunding.Money money) {
    return new ShownRows()
        .name(money.name() + ", " + amount(money))
        .add(
            "Pays out %s to %s, with the reference %s."
                .formatted(amount(money), money.name().payer(), money.name().reference()));
  }

  private static String amount(QueueFunding.Money money) {
    return Money.named(money.amount(), money.currency());
  }
}

package io.tallystick.queue.cli;

import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Formats payments for people and programs. */
final class EntryView {
  private EntryView() {}

  /** One line, such as {@code A/17 settled: 12.50 EUR to B}. */
  static String line(Entry entry) {
    Payment payment = entry.payment();
    String amount = Money.named(payment.amount(), payment.currency());
    return "%s %s: %s to %s, %s"
        .formatted(
            payment.name(), entry.state().text(), amount, payment.payee(), entry.priority().text());
  }

  static Listing<Entry> of(List<Entry> entries) {
    return Listing.of(entries, (one, amount) -> Money.format(amount, one.payment().currency()))
        .column("payment", one -> one.payment().name().toString())
        .field("payer", one -> one.payment().name().payer())
        .column("payee", one -> one.payment().payee())
        .amount("amount", one -> one.payment().amount())
        .column("currency", one -> one.payment().currency())
        .column("priority", one -> one.priority().text())
        .column("state", one -> one.state().text())
        .text("entered", one -> time(one.enteredNs()).truncatedTo(ChronoUnit.SECONDS))
        .field("entered", one -> time(one.enteredNs()))
        .field("ended", one -> Optional.of(time(one.endedNs())).filter(at -> one.state().isLast()))
        .column("not before", one -> unless(Instant.EPOCH, one.payment().times().notBefore()))
        .column("not after", one -> unless(Instant.MAX, one.payment().times().notAfter()));
  }

  private static Instant time(long timestampNs) {
    return Instant.ofEpochSecond(0, timestampNs).truncatedTo(ChronoUnit.MILLIS);
  }

  private static Optional<Instant> unless(Instant none, Instant limit) {
    return limit.equals(none) ? Optional.empty() : Optional.of(limit);
  }
}

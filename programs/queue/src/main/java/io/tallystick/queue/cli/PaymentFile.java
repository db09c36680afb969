package io.tallystick.queue.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Reads payments from a table. */
final class PaymentFile {

  private static final List<Column> COLUMNS =
      List.of(
          Column.name("payer"),
          Column.name("reference"),
          Column.name("payee"),
          Column.currency("currency"),
          Column.amount("amount", "currency", Money::scale),
          Column.text("priority").optional(),
          Column.text("not_before").optional(),
          Column.text("not_after").optional());

  private PaymentFile() {}

  /** Reads all payments; fails at the first invalid row. */
  static List<Payment> read(Path file, ReadOptions form) throws IOException {
    List<Payment> payments = new ArrayList<>();
    Set<PaymentName> known = new HashSet<>();
    try (TableReader table = TableReader.open(file, COLUMNS, form)) {
      for (Row row = table.next(); row != null; row = table.next()) {
        Payment payment = payment(row);
        if (!known.add(payment.name())) {
          throw refused(
              row, QueueError.PAYMENT_REPEATED.code(), payment.name() + " is in the file twice");
        }
        payments.add(payment);
      }
    }
    return payments;
  }

  /** Describes payments to their approver. */
  static ShownRows shown(List<Payment> payments) {
    ShownRows rows = new ShownRows();
    for (Payment payment : payments) {
      Payment.Times times = payment.times();
      String from =
          times.notBefore().equals(Instant.EPOCH) ? "" : ", not before " + times.notBefore();
      String until = times.notAfter().equals(Instant.MAX) ? "" : ", not after " + times.notAfter();
      rows.count("payments", payment.currency(), payment.amount(), Money.scale(payment.currency()));
      rows.add(
          "Payment %s: %s pays %s to %s, priority %s."
              .formatted(
                  payment.name(),
                  payment.name().payer(),
                  Money.named(payment.amount(), payment.currency()),
                  payment.payee(),
                  ProgramJson.code(payment.priority()) + from + until));
    }
    return rows;
  }

  private static Payment payment(Row row) {
    try {
      String currency = row.required("currency");
      BigDecimal amount = new BigDecimal(row.required("amount"));
      return new Payment(
          new PaymentName(
              row.required("payer").toUpperCase(Locale.ROOT), row.required("reference")),
          row.required("payee").toUpperCase(Locale.ROOT),
          amount.movePointRight(Money.scale(currency)).longValueExact(),
          currency,
          PaymentTexts.priority(row.text("priority")),
          PaymentTexts.times(row.text("not_before"), row.text("not_after")));
    } catch (TallystickException e) {
      throw e.getMessage().startsWith("line ") ? e : refused(row, e.code(), e.getMessage());
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw refused(row, ProgramError.VALUE_INVALID.code(), "no amount or currency: " + row.raw());
    }
  }

  private static TallystickException refused(Row row, String code, String message) {
    return TallystickException.of(ErrorKind.INVALID, code, "line " + row.line() + ": " + message);
  }
}

package io.tallystick.fx.funding.bank;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.funding.PaymentResult;
import io.tallystick.fx.funding.PaymentRows;
import io.tallystick.fx.report.PaymentFile;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.file.Announcements;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Pays members out, for {@code fx member pay-out} and for the scheduled day alike. */
public final class DeskPayOuts {
  private final Ledger ledger;
  private final OpenDesk open;
  private final DeskBank bank;
  private final OrderFolder orders;
  private final PaymentFile files;
  private final Announcements announced;

  /**
   * @param orders takes the orders of currencies with a nostro account
   * @param payments takes those of other currencies
   */
  public DeskPayOuts(
      Ledger ledger, OpenDesk open, DeskBank bank, OrderFolder orders, Path payments) {
    this.ledger = ledger;
    this.open = open;
    this.bank = bank;
    this.orders = orders;
    this.files = new PaymentFile(payments, open.rules());
    this.announced = AnnouncedPayOuts.beside(payments).files();
  }

  /** See {@link PayOuts#isPaidByBank}. */
  public boolean isPaidByBank(Payment payment, Supplier<Due> due) {
    return payOuts().isPaidByBank(payOut(payment), Use.FX, due);
  }

  private PayOuts payOuts() {
    return new PayOuts(ledger, bank, open.rules().banks(), orders);
  }

  private static PayOut payOut(Payment payment) {
    return new PayOut(payment.bank(), payment.currency(), payment.amount(), payment.reference());
  }

  /** Pays through a nostro account, subject to approval. Empty if the currency has none. */
  public Optional<Paid> payByOrder(Payment payment) throws IOException {
    return payOuts().payByOrder(payOut(payment), Use.FX, payment.who());
  }

  /**
   * Pays without a nostro account. If the caller ends after the booking, {@link #finish} writes.
   */
  public PaymentReport payAtOnce(Payment payment) throws IOException {
    String text = AnnouncedPayOuts.text(payment);
    long writer = new SecureRandom().nextLong() >>> 1;
    Closeable lock = announced.announce(text, writer);
    try (lock) {
      PaymentResult result = open.desk().payOut(payment);
      Path file = write(payment, result);
      announced.end(text);
      return PaymentReport.of(result.outcome()).withFile(file);
    } catch (TallystickException e) {
      // After any other failure, the money may have moved.
      if (e.kind() == ErrorKind.UNPROCESSABLE || e.kind() == ErrorKind.CONFLICT) {
        announced.retract(text, writer);
      }
      throw e;
    }
  }

  /** Writes the orders that {@link #payAtOnce} left unwritten. Moves no money. */
  public void finish(BiConsumer<Payment, Path> written) throws IOException {
    announced.finish(
        text -> {
          Payment payment = AnnouncedPayOuts.payment(text);
          if (!open.desk().isPaidOut(payment) || ledger.holdsPayOuts()) {
            return false;
          }
          // Another amount may have taken the reference, or a nostro account may have paid.
          String key = PaymentOrder.payOut(payment.bank(), payment.currency(), payment.reference());
          Posting wanted = new PaymentRows().reservation(payment);
          Settled booked = ledger.find(wanted.id()).orElseThrow();
          if (booked.data().equals(wanted.data())
              && OrderBook.of(bank.money(ledger)).find(key).isEmpty()) {
            written.accept(payment, files.write(payment, booked));
            announced.end(text);
          }
          return true;
        });
  }

  /** Writes the order of a pay-out that was booked without a nostro account. */
  public Path write(Payment payment, PaymentResult booked) throws IOException {
    return files.write(payment, ledger.find(booked.transfer()).orElseThrow());
  }
}

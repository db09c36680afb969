package io.tallystick.nostro.payout;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.event.order.OrderStateEntered;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderFile;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.BookingMarks;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.CompletionException;

/** Writes the orders and advices of booked pay-outs, and takes them off {@link UnwrittenFiles}. */
final class PayOutFiles {
  private final Ledger ledger;
  private final BankIds ids;
  private final BankProgram program;
  private final PayOutFolders folders;
  private final UnwrittenFiles unwritten;
  private final FolderCheck folder;
  private final BookingMarks marks;

  PayOutFiles(MemberMoney money, BankProgram program, PayOutFolders folders) {
    this.ledger = money.ledger();
    this.ids = money.ids();
    this.program = program;
    this.folders = folders;
    this.unwritten = new UnwrittenFiles(money);
    this.folder = new FolderCheck(money, folders);
    this.marks = folders.bookingMarks(money);
  }

  /** See {@link BookingMarks#requireBookings}. */
  void requireBookings() throws IOException {
    marks.requireBookings();
  }

  /** Whether this process must not write files, since the program has another folder. */
  boolean isElsewhere() {
    return folder.isElsewhere();
  }

  /**
   * Refuses a pay-out whose file would not reach the bank.
   *
   * @return whether the file is left to the server
   */
  boolean prepare(Booker booker, boolean isAdvice) throws IOException {
    if (folder.leavesFileToServer(booker)) {
      return true;
    }
    marks.requirePlace();
    if (!isAdvice) {
      requireOrderFolder();
    }
    return false;
  }

  /** An order is dated by its booking, so it is not booked while it could not be sent. */
  private void requireOrderFolder() throws OrderNotWritten {
    try {
      if (!Files.isDirectory(folders.orders())) {
        Files.createDirectories(folders.orders());
      }
      if (!Files.isWritable(folders.orders())) {
        throw new AccessDeniedException(folders.orders().toString());
      }
    } catch (IOException e) {
      // No money has moved, but a server may book the approved order at any time.
      throw new OrderNotWritten(e);
    }
  }

  /**
   * @param isRepeated whether the bank may have the same order already
   */
  Path writeOrder(Placed placed, boolean isRepeated) throws OrderNotWritten {
    PaymentOrder order = placed.order();
    Instant ordered = Instant.ofEpochSecond(0, placed.orderedNs());
    LocalDate day = settlementDate(placed);
    Path file = folders.orders().resolve(placed.fileName());
    if (!isRepeated && !unwritten.contains(PayOut.of(order))) {
      // The booker has stalled, and another process has written the order in its place.
      return file;
    }
    mark(PayOut.of(order));
    try {
      WholeFile.write(
          file, out -> OrderFile.write(out, order, placed.name(), ordered, day, isRepeated));
    } catch (IOException e) {
      throw new OrderNotWritten(e);
    }
    recordWritten(PayOut.of(order));
    return file;
  }

  LocalDate settlementDate(Placed placed) {
    Settled first = ledger.find(ids.state(placed.payOut(), 1)).orElseThrow();
    return OrderStateEntered.of(first)
        .settlementDate()
        .orElseGet(
            () ->
                SettlementDate.of(
                    placed.order().nostro(),
                    Instant.ofEpochSecond(0, placed.orderedNs()),
                    program.calendars(ledger, placed.orderedNs())));
  }

  Path writeAdvice(PayOut payOut) throws IOException {
    Settled booking = program.booking(ledger, payOut).orElseThrow();
    mark(payOut);
    Path file =
        Pacs009.write(folders.advices(), payOut.member(), program.advice(ledger, payOut, booking));
    recordWritten(payOut);
    return file;
  }

  private void mark(PayOut payOut) throws OrderNotWritten {
    try {
      // Releases up to 0.6 booked advices without this row.
      marks.mark(ids.state(payOut.key(), 1));
    } catch (IOException e) {
      throw new OrderNotWritten(e);
    }
  }

  /** The pay-out is complete without this record, so its failure must not read as "not paid". */
  private void recordWritten(PayOut payOut) {
    try {
      if (unwritten.contains(payOut)) {
        unwritten.remove(payOut);
        folder.claimIfUnknown();
      }
    } catch (TallystickException | CompletionException e) {
      ledger.warn(
          "the file of the pay-out %s is written, but the ledger has not confirmed that, so serve may write it again (%s)"
              .formatted(payOut.reference(), Failures.line(e)));
    }
  }
}

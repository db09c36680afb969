package io.tallystick.nostro.desk;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderFile;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.file.Announcements;
import io.tallystick.program.file.OrderNotWritten;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Folder of payment orders for the bank, or for the program that sends files to it. Each pay-out is
 * {@linkplain Announcements announced} there before its money moves.
 *
 * @param writesRepeats whether a repeat writes an order again as a possible duplicate, unless the
 *     bank is known to have it
 */
public record OrderFolder(Path folder, Calendars calendars, boolean writesRepeats) {
  /** For a command, whose repeat asks for the order's file again. */
  public OrderFolder(Path folder, Calendars calendars) {
    this(folder, calendars, /* writesRepeats= */ true);
  }

  /** For a server, which leaves an order that another process has booked to that process. */
  public static OrderFolder ofServer(Path folder, Calendars calendars) {
    return new OrderFolder(folder, calendars, /* writesRepeats= */ false);
  }

  Announcements announcements() {
    return new Announcements(folder);
  }

  /**
   * Writes an order's file.
   *
   * @param isRepeated whether the bank may have the same order already
   */
  Path write(Placed placed, boolean isRepeated) throws OrderNotWritten {
    PaymentOrder order = placed.order();
    Instant ordered = Instant.ofEpochSecond(0, placed.orderedNs());
    LocalDate day = SettlementDate.of(order.nostro(), ordered, calendars);
    Instruction payee = order.payee();
    Path file =
        folder.resolve(
            payee.member() + '-' + payee.currency() + '-' + placed.name().instruction() + ".xml");
    try {
      WholeFile.write(
          file, out -> OrderFile.write(out, order, placed.name(), ordered, day, isRepeated));
      announcements().end(placed.payOut());
    } catch (IOException e) {
      throw new OrderNotWritten(e);
    }
    return file;
  }

  /** Writes the orders whose money had moved when a process ended. */
  void finish(MemberMoney money) throws IOException {
    announcements().finish(payOut -> finish(money, payOut));
  }

  private boolean finish(MemberMoney money, String payOut) throws IOException {
    Optional<Placed> placed = OrderBook.of(money).find(payOut);
    if (placed.isPresent() && placed.get().progress().mayBeUnsent()) {
      write(placed.get(), /* isRepeated= */ true);
    }
    return placed.isPresent() || new OrderRequests(money).isWithdrawn(payOut);
  }
}

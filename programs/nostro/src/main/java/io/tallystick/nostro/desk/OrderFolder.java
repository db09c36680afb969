package io.tallystick.nostro.desk;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.order.OrderFile;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.file.Announcements;
import io.tallystick.program.file.OrderNotWritten;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Folder of payment orders for the bank, or for the program that sends files to it. Each pay-out is
 * {@linkplain Announcements announced} there before its money moves.
 */
public final class OrderFolder {
  private final Path folder;
  private final Calendars calendars;
  private final boolean writesRepeats;

  /** For a command, whose repeat asks for the order's file again. */
  public OrderFolder(Path folder, Calendars calendars) {
    this(folder, calendars, /* writesRepeats= */ true);
  }

  private OrderFolder(Path folder, Calendars calendars, boolean writesRepeats) {
    this.folder = folder;
    this.calendars = calendars;
    this.writesRepeats = writesRepeats;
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
    try {
      return writeAndRetract(placed, isRepeated);
    } catch (IOException e) {
      throw new OrderNotWritten(e);
    }
  }

  private Path writeAndRetract(Placed placed, boolean isRepeated) throws IOException {
    Instant ordered = Instant.ofEpochSecond(0, placed.orderedNs());
    var payee = placed.order().payee();
    Path file =
        folder.resolve(
            payee.member() + '-' + payee.currency() + '-' + placed.name().instruction() + ".xml");
    WholeFile.write(
        file,
        out ->
            OrderFile.write(
                out,
                placed.order(),
                placed.name(),
                ordered,
                SettlementDate.of(placed.order().nostro(), ordered, calendars),
                isRepeated));
    announcements().end(placed.payOut());
    return file;
  }

  boolean writesAgain(Placed placed) {
    return writesRepeats && placed.progress().mayBeUnsent();
  }

  /** Writes an order as a possible duplicate, unless the bank is known to have it. */
  Optional<Path> writeAgain(Placed placed) throws IOException {
    return writesAgain(placed)
        ? Optional.of(write(placed, /* isRepeated= */ true))
        : Optional.empty();
  }

  /**
   * Writes the orders whose money had moved when a process ended.
   *
   * @param find returns the order of a pay-out
   */
  void finish(Function<String, Optional<Placed>> find, Predicate<String> isWithdrawn)
      throws IOException {
    announcements()
        .finish(
            payOut -> {
              Optional<Placed> placed = find.apply(payOut);
              if (placed.isPresent() && placed.get().progress().mayBeUnsent()) {
                write(placed.get(), /* isRepeated= */ true);
              }
              return placed.isPresent() || isWithdrawn.test(payOut);
            });
  }
}

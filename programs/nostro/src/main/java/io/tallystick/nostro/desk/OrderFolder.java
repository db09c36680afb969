package io.tallystick.nostro.desk;

import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.order.OrderFile;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.file.WholeFile;
import io.tallystick.program.ledger.KeyedIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Folder of payment orders for the bank, or for the program that sends files to it. A hidden file
 * announces each pay-out before its money moves, so that no order is lost if the process ends in
 * between.
 */
public final class OrderFolder {
  private static final String ANNOUNCED = ".announced";

  private final Path folder;
  private final Calendars calendars;

  public OrderFolder(Path folder, Calendars calendars) {
    this.folder = folder;
    this.calendars = calendars;
  }

  void announce(String payOut) throws IOException {
    byte[] name = payOut.getBytes(StandardCharsets.UTF_8);
    WholeFile.write(announcement(payOut), out -> out.write(name));
  }

  /** Named by a digest, since references may contain characters that file names cannot. */
  private Path announcement(String payOut) {
    String name = KeyedIds.hex(new KeyedIds("").digest(payOut));
    return folder.resolve('.' + name + ANNOUNCED);
  }

  /**
   * Writes an order's file.
   *
   * @param isRepeated whether the bank may have the same order already
   */
  Path write(Placed placed, boolean isRepeated) throws IOException {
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
    Files.deleteIfExists(announcement(placed.payOut()));
    return file;
  }

  /** Writes an order as a possible duplicate, unless the bank is known to have it. */
  Optional<Path> writeAgain(Placed placed) throws IOException {
    return placed.progress().mayBeUnsent()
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
    if (!Files.isDirectory(folder)) {
      return;
    }
    List<Path> announced;
    try (Stream<Path> files = Files.list(folder)) {
      announced = files.filter(file -> file.toString().endsWith(ANNOUNCED)).toList();
    }
    for (Path file : announced) {
      String payOut;
      try {
        payOut = Files.readString(file);
      } catch (NoSuchFileException e) {
        // The process that announced it has written the order.
        continue;
      }
      // Another process may do the same. Both then write the same order, marked as a possible
      // duplicate.
      Optional<Placed> placed = find.apply(payOut);
      if (placed.isPresent()) {
        writeAgain(placed.get());
      }
      if (placed.isPresent() || isWithdrawn.test(payOut)) {
        Files.deleteIfExists(file);
      }
    }
  }
}

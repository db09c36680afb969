package io.tallystick.nostro.desk;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.order.OrderFile;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.ledger.KeyedIds;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Folder of payment orders for the bank, or for the program that sends files to it. A hidden file
 * announces each pay-out before its money moves, so that no order is lost if the process ends in
 * between. Its writer locks it meanwhile, so that no other process writes the order as well.
 */
public final class OrderFolder {
  private static final String ANNOUNCED = ".announced";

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

  /** Returns the lock on the announcement, which the operating system releases with the process. */
  Closeable announce(String payOut, long writer) throws IOException {
    byte[] name = payOut.getBytes(StandardCharsets.UTF_8);
    Path file = announcement(payOut, writer);
    try {
      WholeFile.write(file, out -> out.write(name));
    } catch (IOException e) {
      // No money has moved, but the order is approved, so a server may pay it at any time.
      throw new OrderNotWritten(e);
    }
    FileChannel channel;
    try {
      channel = FileChannel.open(file, StandardOpenOption.WRITE);
    } catch (NoSuchFileException writtenByAnother) {
      return () -> {};
    }
    try {
      channel.lock();
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Removes the announcement of a writer whose request has booked nothing. */
  void retract(String payOut, long writer) throws IOException {
    Files.deleteIfExists(announcement(payOut, writer));
  }

  private Path announcement(String payOut, long writer) {
    return folder.resolve(prefix(payOut) + '-' + writer + ANNOUNCED);
  }

  /** A digest, since references may contain characters that file names cannot. */
  private static String prefix(String payOut) {
    return '.' + KeyedIds.hex(new KeyedIds("").digest(payOut));
  }

  private List<Path> announcements(String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(ANNOUNCED))
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .toList();
    }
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
    for (Path announced : announcements(prefix(placed.payOut()))) {
      Files.deleteIfExists(announced);
    }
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
    if (!Files.isDirectory(folder)) {
      return;
    }
    for (Path file : announcements("")) {
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        if (channel.tryLock() == null || !Files.exists(file)) {
          continue;
        }
        // Through the same channel, since closing another would release the lock.
        String payOut =
            new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        Optional<Placed> placed = find.apply(payOut);
        if (placed.isPresent() && placed.get().progress().mayBeUnsent()) {
          write(placed.get(), /* isRepeated= */ true);
        }
        if (placed.isPresent() || isWithdrawn.test(payOut)) {
          Files.deleteIfExists(file);
        }
      } catch (NoSuchFileException | OverlappingFileLockException e) {
        // Its writer has written the order, or is about to.
      }
    }
  }
}

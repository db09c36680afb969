package io.tallystick.nostro.payout;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Enters in {@link UnwrittenFiles} what a release up to 0.6 has booked and may not have written.
 * Those releases announced a pay-out in a hidden file, and deleted that file once they had written
 * its own. A manual pay-out without an announcement is therefore never entered.
 */
final class FormerBookings {
  private static final String ANNOUNCED = ".announced";

  private final MemberMoney money;
  private final BankProgram program;
  private final UnwrittenFiles unwritten;

  FormerBookings(MemberMoney money, BankProgram program) {
    this.money = money;
    this.program = program;
    this.unwritten = new UnwrittenFiles(money);
  }

  void enterAnnounced(PayOutFolders folders) throws IOException {
    takeOver(folders.orders(), this::enterOrder);
    takeOver(
        folders.advices().resolveSibling(ANNOUNCED), text -> enterAdvice(PayOut.ofWords(text)));
  }

  /** Returns false while its money may still move. */
  private boolean enterOrder(String key) {
    Optional<PayOut> placed = OrderBook.of(money).find(key).map(one -> PayOut.of(one.order()));
    if (placed.isPresent() && !unwritten.wasEntered(placed.get(), /* isAdvice= */ false)) {
      unwritten.enter(placed.get(), /* isAdvice= */ false);
    }
    return placed.isPresent() || new OrderRequests(money).isWithdrawn(key);
  }

  /** Returns false while its money may still move. */
  private boolean enterAdvice(PayOut payOut) {
    if (!isFormerAdvice(payOut)) {
      return true;
    }
    try {
      if (program.booking(money.ledger(), payOut).isEmpty()) {
        return false;
      }
    } catch (TallystickException e) {
      if (!e.is(ProgramError.REFERENCE_USED)) {
        throw e;
      }
      return true;
    }
    unwritten.enter(payOut, /* isAdvice= */ true);
    return true;
  }

  /**
   * Those releases ended an automatic pay-out only after its advice, which they did not announce.
   */
  void enterUnended(PayOut payOut, Settled booking) {
    if (!isFormerAdvice(payOut)) {
      return;
    }
    if (unwritten.isBeforeRecovery(booking)) {
      money.ledger().warn(FileRetry.leftToOperator(payOut));
    } else {
      unwritten.enter(payOut, /* isAdvice= */ true);
    }
  }

  /** An order or a withdrawal has the same id as the entry of an advice. */
  private boolean isFormerAdvice(PayOut payOut) {
    return !unwritten.wasEntered(payOut, /* isAdvice= */ true);
  }

  /** Passes on each announcement whose writer has released its lock, and deletes the ended ones. */
  private static void takeOver(Path folder, Predicate<String> ends) throws IOException {
    for (Path file : announcements(folder)) {
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        if (channel.tryLock() == null || !Files.exists(file)) {
          continue;
        }
        // Through the same channel, since closing another would release the lock.
        byte[] text = Channels.newInputStream(channel).readAllBytes();
        if (ends.test(new String(text, StandardCharsets.UTF_8))) {
          Files.deleteIfExists(file);
        }
      } catch (NoSuchFileException | OverlappingFileLockException e) {
        // Its writer or another server is dealing with it.
      }
    }
  }

  private static List<Path> announcements(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(ANNOUNCED))
          .filter(Files::isRegularFile)
          .toList();
    }
  }
}

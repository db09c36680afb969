package io.tallystick.nostro.desk;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.RecallFile;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets aside the order files whose orders a recovery has taken off the ledger: their money is back
 * with the member. A file is written only after its booking, so the ledger decides, not the file's
 * time. The bank may have received a copy, so each is first stored as a discarded pay-out.
 */
public final class ForgottenFiles {
  private final Ledger ledger;
  private final OrderBook orders;
  private final Path bank;

  /**
   * The files of one program.
   *
   * @param bank has {@code out}; {@code payments} is beside it
   */
  public ForgottenFiles(MemberMoney money, Path bank) {
    this.ledger = money.ledger();
    this.orders = OrderBook.of(money);
    this.bank = bank;
  }

  /** Stores the last recovery's list, and sets files aside with a warning for each. */
  public void setAside() throws IOException {
    ForgottenPayOuts payOuts = orders.forgotten().payOuts();
    Optional<Restore> restore = payOuts.update();
    if (restore.isEmpty() || !restore.get().isRecentAt(ledger.newestNs())) {
      return;
    }
    Path target = bank.resolve("set-aside").resolve(Long.toString(restore.get().epoch()));
    for (Path folder : List.of(BankFolder.orders(bank), bank.resolveSibling("payments"))) {
      List<WrittenOrder> forgotten = unknown(read(folder));
      payOuts.discard(forgotten.stream().map(WrittenOrder::terms).toList());
      for (WrittenOrder order : forgotten) {
        if (move(order.file(), Files.createDirectories(target))) {
          ledger.warn(
              order.file() + " is an order that the recovery has discarded: moved to " + target);
        }
      }
    }
  }

  /**
   * Warns of the files that remain while pay-outs are held. They were written before the recovery,
   * and nothing shows whether the bank has fetched them from another copy of this folder.
   */
  public void warnOfRemaining() throws IOException {
    Path folder = BankFolder.orders(bank);
    int remaining = Files.isDirectory(folder) ? MemberFolders.visible(folder).size() : 0;
    if (remaining > 0 && ledger.lastRestore().filter(Restore::holdsPayOuts).isPresent()) {
      ledger.warn(
          ("%s has order files from before the recovery (%d). If this folder is a copy, the bank may"
                  + " have paid them already: move them away, and do not send them")
              .formatted(folder, remaining));
    }
  }

  private List<WrittenOrder> read(Path folder) throws IOException {
    List<WrittenOrder> written = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return written;
    }
    for (Path file : MemberFolders.visible(folder)) {
      String name = file.getFileName().toString();
      // The recall of a lost order is still wanted.
      if (name.endsWith(".xml")
          && !name.startsWith(RecallFile.PREFIX)
          && Files.isRegularFile(file)) {
        WrittenOrder.read(file)
            .ifPresentOrElse(
                written::add,
                () -> ledger.warn(file + " is not an order of this program: check it yourself"));
      }
    }
    return written;
  }

  private List<WrittenOrder> unknown(List<WrittenOrder> written) {
    List<WrittenOrder> unknown = new ArrayList<>();
    List<WrittenOrder> direct = new ArrayList<>();
    for (WrittenOrder order : written) {
      if (order.transfer().isPresent()) {
        direct.add(order);
      } else if (orders.called(order.terms().names().get(0)).isEmpty()) {
        unknown.add(order);
      }
    }
    List<PublicId> ids = direct.stream().map(order -> order.transfer().orElseThrow()).toList();
    List<Optional<Settled>> booked = ids.isEmpty() ? List.of() : ledger.findAllStored(ids);
    for (int at = 0; at < direct.size(); at++) {
      if (booked.get(at).isEmpty()) {
        unknown.add(direct.get(at));
      }
    }
    return unknown;
  }

  /** Returns false if another process has taken the file. */
  static boolean move(Path file, Path target) throws IOException {
    try {
      Files.move(file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    } catch (NoSuchFileException movedByAnother) {
      return false;
    }
    WholeFile.force(target);
    WholeFile.force(file.toAbsolutePath().getParent());
    return true;
  }
}

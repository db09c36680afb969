package io.tallystick.nostro.desk;

import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Takes the files of failed orders out of the folder of orders: a file transfer that resumes would
 * pay them on top of their refunds. It keeps no state, so the next run makes up for a crash, or for
 * a writer that was late.
 */
public final class RefundedFiles {
  private final MemberMoney money;
  private final Path out;
  private final Path target;

  /**
   * @param bank has {@code out}
   */
  public RefundedFiles(MemberMoney money, Path bank) {
    this.money = money;
    this.out = BankFolder.orders(bank);
    this.target = bank.resolve("set-aside").resolve("rejected");
  }

  /** Sets aside the files of all recent orders that are rejected or returned. */
  public void setAside(BankTables tables) throws IOException {
    Set<Path> files = Files.isDirectory(out) ? Set.copyOf(MemberFolders.visible(out)) : Set.of();
    if (files.isEmpty()) {
      return;
    }
    for (Nostro nostro : tables.nostros()) {
      List<Placed> orders = OrderBook.of(money).placed(nostro, 0, Long.MAX_VALUE);
      for (Placed order : orders) {
        if (order.state().isMoneyBack() && files.contains(out.resolve(order.fileName()))) {
          setAside(order);
        }
      }
    }
  }

  /**
   * Sets aside one order's file, with a warning.
   *
   * @return whether the folder had it, which does not show that the bank lacks a copy
   */
  public boolean setAside(Placed order) throws IOException {
    Path file = out.resolve(order.fileName());
    if (!Files.exists(file) || !ForgottenFiles.move(file, Files.createDirectories(target))) {
      return false;
    }
    money
        .ledger()
        .warn(
            "the file of the order %s is moved to %s, so that it is not sent. The bank may have a copy"
                .formatted(order.payOut(), target));
    return true;
  }
}

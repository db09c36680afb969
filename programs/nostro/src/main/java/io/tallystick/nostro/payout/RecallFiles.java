package io.tallystick.nostro.payout;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.RecallFile;
import io.tallystick.nostro.order.RecallStage;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.Recalls;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;

/**
 * Writes the approved recalls into the folder of orders. As with an order, only the first attempt
 * lacks the flag of a possible duplicate. Not thread-safe.
 */
final class RecallFiles {
  private final BankProgram program;
  private final PayOutFolders folders;
  private final InstantSource clock;

  /** Time of the newest transfer when no recall was left to write. */
  private long checkedNs;

  RecallFiles(BankProgram program, PayOutFolders folders, InstantSource clock) {
    this.program = program;
    this.folders = folders;
    this.clock = clock;
  }

  /**
   * @param newestNs time of the ledger's newest transfer
   */
  void run(MemberMoney money, long newestNs) throws IOException {
    if (newestNs == checkedNs) {
      return;
    }
    Recalls recalls = Recalls.approved(money);
    List<RecallChanged> unwritten = recalls.unwritten();
    if (unwritten.isEmpty()) {
      checkedNs = newestNs;
    } else if (!new FolderCheck(money, folders).isElsewhere()) {
      for (RecallChanged recall : unwritten) {
        write(money, recalls, recall);
      }
    }
  }

  private void write(MemberMoney money, Recalls recalls, RecallChanged recall) throws IOException {
    Placed order = OrderBook.of(money).find(recall.payOut()).orElseThrow();
    if (order.state().isMoneyBack()) {
      recalls.record(recall.next(RecallStage.CLOSED, "the order was " + order.state().text()));
      return;
    }
    // A recall must not overtake its order, or the bank would refuse it and then pay.
    if (new UnwrittenFiles(money).contains(PayOut.of(order.order()))) {
      return;
    }
    boolean isFirst =
        recall.stage() == RecallStage.APPROVED
            && recalls.record(recall.next(RecallStage.BEGUN, ""));
    if (isFirst || isAbandoned(recalls.transfer(recall.next(RecallStage.BEGUN, "")))) {
      Settled approval = recalls.transfer(recall.next(RecallStage.APPROVED, ""));
      LocalDate day = new PayOutFiles(money, program, folders).settlementDate(order);
      RecallFile file =
          new RecallFile(order.order(), order.name(), recall.number(), approval.time(), day);
      // A recovery may have lost the record of a first attempt.
      boolean isRepeated = !isFirst || new UnwrittenFiles(money).isBeforeRecovery(approval);
      WholeFile.write(
          folders.orders().resolve(file.fileName()), out -> file.write(out, isRepeated));
      recalls.record(recall.next(RecallStage.WRITTEN, ""));
    }
  }

  private boolean isAbandoned(Settled begun) {
    return !clock.instant().isBefore(begun.time().plus(UnwrittenFiles.BOOKERS_TIME));
  }
}

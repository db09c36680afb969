package io.tallystick.nostro.payout;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.payout.UnwrittenFiles.Unwritten;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.OrderNotWritten;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes the files that their bookers have left unwritten. Moves no money. Not thread-safe. */
final class FileRetry {
  private final BankProgram program;
  private final PayOutFolders folders;
  private final InstantSource clock;
  private final PayOutLog log;

  /** The pay-outs whose file this process could not write, with the latest failure. */
  private final Map<PayOut, OrderNotWritten> failures = new LinkedHashMap<>();

  private final Set<PayOut> warned = new HashSet<>();

  FileRetry(BankProgram program, PayOutFolders folders, InstantSource clock, PayOutLog log) {
    this.program = program;
    this.folders = folders;
    this.clock = clock;
    this.log = log;
  }

  static String leftToOperator(PayOut payOut) {
    return "the pay-out %s was booked before a recovery, so its file is not written again. If the bank lacks it, repeat it with pay-out"
        .formatted(payOut.reference());
  }

  /** Tries every file, whatever becomes of the others. */
  void run(MemberMoney money) throws IOException {
    new FormerBookings(money, program).enterAnnounced(folders);
    UnwrittenFiles list = new UnwrittenFiles(money);
    List<Unwritten> all = list.all();
    failures.keySet().retainAll(all.stream().map(Unwritten::payOut).toList());
    if (all.isEmpty() || money.ledger().holdsPayOuts()) {
      return;
    }
    PayOutFiles files = new PayOutFiles(money, program, folders);
    if (files.isElsewhere()) {
      return;
    }
    files.requireBookings();
    for (Unwritten one : all) {
      PayOut payOut = one.payOut();
      if (list.leavesFileToOperator(one)) {
        if (warned.add(payOut)) {
          money.ledger().warn(leftToOperator(payOut));
        }
        continue;
      }
      boolean isFirst = !failures.containsKey(payOut) && list.begin(one);
      if (isFirst || failures.containsKey(payOut) || !one.isLeftToBooker(clock.instant())) {
        try {
          write(money, files, one, isFirst);
          failures.remove(payOut);
        } catch (OrderNotWritten e) {
          failed(payOut, e);
        }
      }
    }
  }

  private void write(MemberMoney money, PayOutFiles files, Unwritten one, boolean isFirst)
      throws IOException {
    PayOut payOut = one.payOut();
    if (one.file().isAdvice()) {
      log.ordered(payOut, files.writeAdvice(payOut));
      return;
    }
    Placed placed = OrderBook.of(money).find(payOut.key()).orElseThrow();
    if (placed.progress().mayBeUnsent()) {
      log.ordered(payOut, files.writeOrder(placed, /* isRepeated= */ !isFirst));
    } else {
      new UnwrittenFiles(money).remove(payOut);
    }
  }

  /** Raises the alarm once for each pay-out. */
  void failed(PayOut payOut, OrderNotWritten failure) {
    if (failures.put(payOut, failure) == null) {
      log.notWritten(payOut, Failures.ofFile(failure.getCause()));
    }
  }

  /** Throws while a file cannot be written: further pay-outs would be booked without theirs too. */
  void requireWritable() throws OrderNotWritten {
    if (!failures.isEmpty()) {
      throw failures.values().iterator().next();
    }
  }
}

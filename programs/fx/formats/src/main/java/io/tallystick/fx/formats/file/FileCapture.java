package io.tallystick.fx.formats.file;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.formats.source.MessageFile;
import io.tallystick.fx.formats.source.TradeFile;
import io.tallystick.fx.formats.swift.Mt300File;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Captures files of trades. A repeated file returns the same result. */
public final class FileCapture {

  private final Desk desk;
  private final DeskRules rules;
  private final TradeRow tradeRow;
  private final Mt300File.Settlement settlement;
  private final Optional<AdviceReceiver> receiver;

  /** For a club, which reads no MT370. */
  public FileCapture(Desk desk) {
    this(desk, Mt300File.Settlement.CLUB, Optional.empty());
  }

  /** For a bank's own desk. */
  public FileCapture(Desk desk, AdviceReceiver receiver) {
    this(desk, Mt300File.Settlement.BILATERAL, Optional.of(receiver));
  }

  private FileCapture(
      Desk desk, Mt300File.Settlement settlement, Optional<AdviceReceiver> receiver) {
    this.desk = desk;
    this.rules = desk.rules();
    this.settlement = settlement;
    this.receiver = receiver;
    this.tradeRow = desk.tradeRow();
  }

  /**
   * Captures a whole file. A change waits for its trade until the end of the file.
   *
   * @param bank the only party allowed; empty for any
   * @return the result, which the caller closes
   * @throws TallystickException if the file has no trades table
   */
  public CapturedFile capture(Path file, Optional<String> bank, ReadOptions options)
      throws IOException {
    try (RunningCapture running = begin(file, bank, options, waitingChanges())) {
      boolean hasMore = true;
      while (hasMore) {
        hasMore = running.next();
      }
      return running.finish();
    }
  }

  /** Describes a file to its approver. Captures nothing. */
  public ShownRows show(Path file, ReadOptions options) throws IOException {
    try (MessageFile trades = open(file, options)) {
      ShownRows rows = new ShownTrades(rules).of(trades);
      new AdviceRows(receiver, file, rules.scales()).show(rows);
      return rows;
    }
  }

  private MessageFile open(Path file, ReadOptions options) throws IOException {
    return Mt300File.isMt(file)
        ? new Mt300File(file, tradeRow, rules.tables().bics(), settlement)
        : TradeFile.open(file, rules.scales(), tradeRow, options);
  }

  /** Raises the task of a file in a bank's folder that cannot be read at all. */
  void refused(String bank, ReceivedFile file, TallystickException refusal) {
    String name = file.file().getFileName().toString();
    RefusalTasks tasks = new RefusalTasks(desk, Optional.of(bank));
    tasks.refused(
        0,
        MessageHeading.unknown(name + file.changed()),
        refusal.withMessage(name + ": " + refusal.getMessage()));
    tasks.write();
  }

  Set<String> banks() {
    return rules.tables().members().keySet();
  }

  WaitingChanges waitingChanges() {
    return new WaitingChanges(desk);
  }

  /**
   * Opens a file for capture in parts.
   *
   * @param waiting shared by the files that may bring each other's trades
   */
  RunningCapture begin(
      Path file, Optional<String> bank, ReadOptions options, WaitingChanges waiting)
      throws IOException {
    AdviceRows advices = new AdviceRows(receiver, file, rules.scales());
    MessageFile trades = open(file, options);
    try {
      return new RunningCapture(desk, trades, advices, bank, waiting);
    } catch (IOException e) {
      trades.close();
      throw e;
    }
  }
}

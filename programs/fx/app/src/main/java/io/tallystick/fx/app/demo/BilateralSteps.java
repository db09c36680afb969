package io.tallystick.fx.app.demo;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.round.BilateralRound;
import io.tallystick.fx.bilateral.rules.CashLadder;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.formats.file.CapturedFile;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.report.TradeCells;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Exchanges files between a bank's own desk and the simulated banks. Not thread-safe. */
final class BilateralSteps implements BilateralRound.Log {
  private final DemoDesk opened;
  private final BankDay banks;
  private final Path inbox;
  private final PayableOrders payables;
  private final BilateralRound round;
  private final List<PayOut> ordered = new ArrayList<>();

  /**
   * @param inbox for the files that the desk imports
   * @param messages for those that it writes to counterparties
   */
  BilateralSteps(DemoDesk opened, DemoDay day, Path inbox, Path messages) {
    this.opened = opened;
    this.banks = opened.banks(day);
    this.inbox = inbox;
    this.payables = new PayableOrders(opened.own());
    this.round =
        new BilateralRound(
            payables, new BilateralRound.Folders(opened.bankFiles(), messages), this, "demo");
  }

  BankDay banks() {
    return banks;
  }

  void capture(List<Trade> ours) throws IOException {
    DemoFiles files = new DemoFiles(inbox, new TradeCells(opened.rules().scales()));
    take(files.write(BilateralMarket.OWN, ours), BilateralMarket.OWN);
  }

  /** Imports a counterparty's Swift messages. */
  void deliver(DemoCounterparty sender, String name, String messages) throws IOException {
    Path file = Files.createDirectories(inbox).resolve(sender.bank() + '-' + name + ".fin");
    take(Files.writeString(file, messages), sender.bank());
  }

  private void take(Path file, String bank) throws IOException {
    try (CapturedFile taken =
        DeskKind.OWN.files(opened.desk()).capture(file, Optional.of(bank), ReadOptions.AUTOMATIC)) {
      taken
          .firstRefused()
          .forEach(
              row -> {
                throw failed(file + " is refused: " + row.message());
              });
    }
  }

  /** Runs the desk's round. The settlement banks execute the orders, which it returns. */
  List<PayOut> round() throws IOException {
    opened.desk().catchUp();
    ordered.clear();
    for (Attempts.Work part : round.parts()) {
      part.run();
    }
    ordered.forEach(banks::execute);
    banks.report();
    return List.copyOf(ordered);
  }

  private PayableWaits waits() {
    opened.desk().catchUp();
    return new PayableWaits(payables.desk(), payables.money());
  }

  List<BilateralTask> tasks() {
    return BilateralTasks.of(payables.desk(), waits());
  }

  List<CashLadder.Rung> ladders() {
    return waits().outlook().ladders();
  }

  static TallystickException failed(String why) {
    return ProgramError.INTERNAL_ERROR.error("the demonstration has failed: " + why);
  }

  @Override
  public void ordered(PayOut payOut, Path file) {
    ordered.add(payOut);
  }

  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    if (!Wait.isCode(reason.code())) {
      throw reason;
    }
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    throw failed("the order " + payOut.key() + " cannot be written: " + cause);
  }

  @Override
  public void awaitsApproval(PayOut payOut) {
    // The tasks list it.
  }

  @Override
  public void booked(BilateralEvent event) {
    // The demonstration shows the book instead.
  }

  @Override
  public void written(Path file) {
    // The simulated counterparties work from their own trades.
  }
}

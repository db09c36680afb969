package io.tallystick.nostro.cli;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.ForgottenFiles;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.cli.UndecidedView.Line;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A server's steps after a recovery, for the commands that import and reconcile bank files. */
final class AfterRecovery {
  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description =
          "The program's folder, from which forgotten orders are set aside after a recovery"
              + " (default: ${DEFAULT-VALUE}).")
  Path folder;

  AfterRecovery(Path folder) {
    this.folder = folder;
  }

  /** Stores the discarded orders on the ledger, and sets their files aside. */
  void takeStock(Ledger ledger, MemberMoney money, BankTables tables) throws IOException {
    if (tables.members().isEmpty()) {
      return;
    }
    ForgottenFiles files = new ForgottenFiles(money, folder.resolve("bank"));
    files.setAside();
    files.warnOfRemaining();
    if (!OrderBook.of(money).forgotten().payOuts().hasList()
        && ledger.lastRestore().filter(Restore::holdsPayOuts).isPresent()) {
      ledger.warn(UndecidedView.LIST_MISSING);
    }
  }

  /** The pay-outs that wait for a person, with those of the program's queue. */
  static List<Line> undecided(Ledger ledger, BankProgram program, BankTables tables) {
    MemberMoney money = program.money(ledger);
    ForgottenPayOuts payOuts = OrderBook.of(money).forgotten().payOuts();
    ForgottenDecisions decisions = new ForgottenDecisions(money, tables);
    List<Line> lines = new ArrayList<>();
    payOuts.undecided().forEach(one -> lines.add(new Line(one, remedy(one, decisions))));
    if (payOuts.wasRestored()) {
      lines.addAll(program.undecidedInQueue(ledger));
    }
    return lines;
  }

  private static String remedy(Undecided payOut, ForgottenDecisions decisions) {
    if (payOut.reason().isDebited()) {
      return "bank order withdraw";
    }
    String ifPaid = decisions.hasStatements(payOut.terms()) ? "its debit" : "bank order confirm";
    return ifPaid + " if paid, else bank order release or bank order withdraw";
  }
}

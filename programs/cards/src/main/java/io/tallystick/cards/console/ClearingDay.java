package io.tallystick.cards.console;

import io.tallystick.cards.bank.PayOutPlan;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.table.Tables;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;

/**
 * The sources of one reading of a page.
 *
 * @param newestNs windows and files are read up to this time
 * @param out contains a folder for each member
 */
record ClearingDay(
    Ledger ledger,
    long newestNs,
    PageClock clock,
    Tables tables,
    Path out,
    WindowLog windows,
    FileLog files,
    OpenCases cases,
    NostroAccounts nostros,
    PayOutPlan payOuts) {

  /** Whether the network has accounts in a currency. */
  boolean networkClears(String currency) {
    return tables.members().get(MemberName.NETWORK).currencies().contains(currency);
  }

  /** The date by which disputes' deadlines count. */
  LocalDate disputeDay() {
    return CaseState.day(clock.now());
  }

  /** By deadline. */
  List<CaseState> openCases() {
    return cases.on(disputeDay(), newestNs);
  }
}

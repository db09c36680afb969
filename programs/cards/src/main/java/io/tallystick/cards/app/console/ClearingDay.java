package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.ExpiredCredits;
import io.tallystick.cards.authorisation.routed.log.OwedReader;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.settlement.bank.PayOutPlan;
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
 */
record ClearingDay(
    Ledger ledger,
    long newestNs,
    PageClock clock,
    Tables tables,
    NostroAccounts nostros,
    Kept kept) {
  /**
   * What all readings share.
   *
   * @param out contains a folder for each member
   */
  record Kept(
      Path out,
      WindowLog windows,
      FileLog files,
      OpenCases cases,
      PayOutPlan payOuts,
      OwedReader owed,
      ExpiredCredits credits) {}

  Path out() {
    return kept.out;
  }

  WindowLog windows() {
    return kept.windows;
  }

  FileLog files() {
    return kept.files;
  }

  PayOutPlan payOuts() {
    return kept.payOuts;
  }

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
    return kept.cases.on(disputeDay(), newestNs);
  }
}

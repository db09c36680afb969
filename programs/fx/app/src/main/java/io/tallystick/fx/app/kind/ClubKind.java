package io.tallystick.fx.app.kind;

import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.app.console.club.ClubDay;
import io.tallystick.fx.app.console.club.ClubPages;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.load.ClubTableRules;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.Intake;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.nostro.console.PrefundedTerms;
import io.tallystick.nostro.console.ProgramTerms;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Commands and pages of a club, whose members prefund. */
final class ClubKind implements DeskKind {
  @Override
  public void checkTables(TableFiles files, Scales scales) throws IOException {
    ClubTableRules.check(files, scales);
  }

  @Override
  public Intake intake() {
    return Intake.STRICT;
  }

  @Override
  public Desk open(Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    return ClubDesk.open(ledger, rules, source, clock);
  }

  @Override
  public BankProgram bank(DeskRules rules, Supplier<Desk> desk, BankBooks books) {
    return new ClubBank(rules, () -> Desks.club(desk.get()), books);
  }

  @Override
  public FileCapture files(Desk desk) {
    return new FileCapture(desk);
  }

  @Override
  public void afterCapture(Desk desk) {}

  @Override
  public List<ConsolePage> pages(
      Supplier<Desk> desk, Supplier<DeskDay.Reading> reading, ConsolePage queue) {
    List<ConsolePage> pages =
        new ArrayList<>(ClubPages.all(() -> new ClubDay(Desks.club(desk.get()), reading.get())));
    pages.add(queue);
    return pages;
  }

  @Override
  public ProgramTerms treasuryTerms(DeskRules rules, List<String> folderOption) {
    return new PrefundedTerms("fx");
  }

  @Override
  public Map<String, String> memberStates(Desk desk) {
    Map<String, String> states = new HashMap<>();
    Desks.club(desk)
        .defaults()
        .status()
        .defaulters()
        .forEach(bank -> states.put(bank.bank(), bank.isSuspended() ? "suspended" : "short"));
    return states;
  }

  @Override
  public void addSettlement(Desk desk, TradeId trade, TextTable terms) {}

  @Override
  public boolean isAffirmed(Desk desk, Trade trade) {
    return false;
  }

  @Override
  public boolean awaitsConsent(TradeView cancelled) {
    return false;
  }

  @Override
  public String aggregateLimit() {
    return "aggregate short";
  }

  @Override
  public boolean appliesHaircuts() {
    return true;
  }

  @Override
  public PaymentOutcome dismiss(Desk desk, List<String> refusals) {
    desk.refusedReports().dismiss(refusals);
    return PaymentOutcome.DONE;
  }
}

package io.tallystick.fx.app.kind;

import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.app.console.own.OwnDay;
import io.tallystick.fx.app.console.own.OwnPages;
import io.tallystick.fx.app.console.own.OwnTerms;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.messages.IncomingAdvices;
import io.tallystick.fx.bilateral.pay.BilateralBank;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.load.BankTableFiles;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.Intake;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.nostro.console.ProgramTerms;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Commands and pages of a bank's own desk. */
final class OwnKind implements DeskKind {
  @Override
  public void checkNewNostros(TableFiles files, Scales scales) throws IOException {
    BankTableFiles.requireShared(files, scales);
  }

  @Override
  public Intake intake() {
    return new Intake(/* keepsRefusals= */ true, /* recordsSettledElsewhere= */ true);
  }

  @Override
  public Desk open(Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    return BilateralDesk.open(ledger, rules, source, clock);
  }

  @Override
  public BankProgram bank(DeskRules rules, Supplier<Desk> desk, BankBooks books) {
    return new BilateralBank(rules, () -> Desks.own(desk.get()), books);
  }

  @Override
  public FileCapture files(Desk desk) {
    return new FileCapture(desk, new IncomingAdvices(Desks.own(desk)));
  }

  @Override
  public void afterCapture(Desk desk) {
    // Makes a copy of the snapshot that is due, which would otherwise delay the next fixing.
    desk.catchUp();
  }

  @Override
  public List<ConsolePage> pages(
      Supplier<Desk> desk, Supplier<DeskDay.Reading> reading, ConsolePage queue) {
    return OwnPages.all(() -> new OwnDay(Desks.own(desk.get()), reading.get()));
  }

  @Override
  public ProgramTerms treasuryTerms(DeskRules rules, List<String> folderOption) {
    return new OwnTerms(rules.tables().ownBank().orElseThrow().member(), folderOption);
  }

  @Override
  public Map<String, String> memberStates(Desk desk) {
    BilateralDesk own = Desks.own(desk);
    Map<String, String> states = new HashMap<>();
    own.rules().tables().members().keySet().stream()
        .filter(bank -> own.risk(bank).isOverdue())
        .forEach(bank -> states.put(bank, "overdue"));
    states.put(own.timetable().ownBank().member(), "own");
    return states;
  }

  @Override
  public void addSettlement(Desk desk, TradeId trade, TextTable terms) {
    SettlementSystem system =
        Desks.own(desk).termsRules().system(Desks.own(desk).trade(trade).trade());
    if (system.isElsewhere()) {
      terms.fact("settles", system.text());
    }
    terms.fact(
        "fixing",
        Desks.own(desk).settlements().trades().fixingsOf(trade).stream()
            .map(Object::toString)
            .collect(Collectors.joining(" ")));
  }

  @Override
  public boolean isAffirmed(Desk desk, Trade trade) {
    return Desks.own(desk).affirmations().awaited().ours().contains(trade);
  }

  @Override
  public boolean awaitsConsent(TradeView cancelled) {
    return cancelled.change().isRequested();
  }

  @Override
  public String aggregateLimit() {
    return "exposure";
  }

  @Override
  public boolean appliesHaircuts() {
    return false;
  }

  @Override
  public PaymentOutcome dismiss(Desk desk, List<String> refusals) {
    return Desks.own(desk).refusals().dismiss(refusals);
  }
}

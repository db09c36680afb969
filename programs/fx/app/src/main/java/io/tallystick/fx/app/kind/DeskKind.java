package io.tallystick.fx.app.kind;

import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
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
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The parts of commands and pages that differ between a club and a bank's own desk. */
public sealed interface DeskKind permits ClubKind, OwnKind {
  DeskKind CLUB = new ClubKind();
  DeskKind OWN = new OwnKind();

  static DeskKind of(DeskRules rules) {
    return of(rules.tables());
  }

  static DeskKind of(DeskTables tables) {
    return tables.ownBank().isEmpty() ? CLUB : OWN;
  }

  /** Refuses tables that this kind cannot work by. */
  default void checkTables(TableFiles files, Scales scales) throws IOException {}

  /** The rules of a new table {@code nostros}, which stored ones need not follow. */
  default void checkNewNostros(TableFiles files, Scales scales) throws IOException {}

  Intake intake();

  /** Creates missing accounts and reads the ledger. */
  Desk open(Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock);

  BankProgram bank(DeskRules rules, Supplier<Desk> desk, BankBooks books);

  FileCapture files(Desk desk);

  /** Follows a command's capture of a file. */
  void afterCapture(Desk desk);

  /** The menu. The suppliers are called only when a page is read. */
  List<ConsolePage> pages(
      Supplier<Desk> desk, Supplier<DeskDay.Reading> reading, ConsolePage queue);

  ProgramTerms treasuryTerms(DeskRules rules, List<String> folderOption);

  /** By member, the states other than {@code active}. */
  Map<String, String> memberStates(Desk desk);

  /** Adds how a trade settles to its terms. */
  void addSettlement(Desk desk, TradeId trade, TextTable terms);

  /** Whether a trade's match is only affirmed, so that an operator may still amend it. */
  boolean isAffirmed(Desk desk, Trade trade);

  /** Whether an operator's cancellation waits for the other bank. */
  boolean awaitsConsent(TradeView cancelled);

  /** The name of a member's limit in dollars, for messages. */
  String aggregateLimit();

  boolean appliesHaircuts();

  /** Ends the tasks of refused reports. */
  PaymentOutcome dismiss(Desk desk, List<String> refusals);
}

package io.tallystick.cards.cli;

import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.exchange.ClearedFile;
import io.tallystick.cards.flow.DisputeReads;
import io.tallystick.cards.flow.WindowReads;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.cards.window.StateChange;
import io.tallystick.cards.window.WindowState;
import io.tallystick.nostro.cli.BankTasks;
import io.tallystick.options.TextTable;
import io.tallystick.program.cli.Money;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.ledger.Ledger;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The pages of card clearing for a browser. */
final class CardsPages {
  static final String TITLE = "Card clearing";

  private static final int WINDOWS = 20;
  private static final int REFUSED_MAX = 20;
  private static final int CASES_MAX = 200;
  private static final int DECISIONS_MAX = 20;

  private final Ledger ledger;
  private final InstantSource clock;
  private final BankTasks banks;

  /** Recently refused files, newest first. Guarded by itself. */
  private final Deque<ClearedFile> refused = new ArrayDeque<>();

  CardsPages(Ledger ledger, InstantSource clock) {
    this.ledger = ledger;
    this.clock = clock;
    this.banks = new BankTasks(ledger);
  }

  /** All pages, the one with open tasks first. */
  List<ConsolePage> all() {
    return List.of(
        new ConsolePage("now", "Now", this::now),
        new ConsolePage(
            "windows",
            "Windows",
            () ->
                new PageContent()
                    .table("Latest windows", WindowCommands.list(ledger, WINDOWS).table())),
        new ConsolePage(
            "files",
            "Files",
            () -> new PageContent().table("Files", FileListCommand.list(ledger, "").table())),
        new ConsolePage("disputes", "Disputes", this::disputes),
        new ConsolePage(
            "members",
            "Members",
            () -> new PageContent().table("Positions", PositionCommand.list(ledger).table())));
  }

  /** Lists a refused file until the member sends one that is accepted. */
  void cleared(ClearedFile file) {
    synchronized (refused) {
      refused.removeIf(one -> one.member().equals(file.member()));
      if (!file.refused().isEmpty()) {
        refused.addFirst(file);
      }
      while (refused.size() > REFUSED_MAX) {
        refused.removeLast();
      }
    }
  }

  private PageContent disputes() {
    LocalDate today = CaseState.day(clock.instant());
    List<CaseState> open = new DisputeReads(ledger).open(today, any -> true);
    List<CaseState> shown = open.subList(0, Math.min(open.size(), CASES_MAX));
    String title =
        shown.size() < open.size() ? "The " + CASES_MAX + " cases due first" : "Open cases";
    return new PageContent()
        .figure("Open cases", Integer.toString(open.size()))
        .figure(
            "In arbitration",
            Long.toString(open.stream().filter(CaseState::isInArbitration).count()))
        .table(title, DisputeView.cases(shown, today).table());
  }

  private static void askForDecision(PageContent page, DisputeStep filed) {
    page.task(
        "An arbitration waits for its decision",
        "%s and %s contest %s, reason %s."
            .formatted(
                filed.issuer(),
                filed.acquirer(),
                DisputeView.amount(filed.record().amount(), filed.record()),
                filed.reason()),
        "./tallystick cards dispute decide " + filed.caseName() + " WINNER");
  }

  private PageContent now() {
    PageContent page = new PageContent();
    TextTable funding = new TextTable("window", "currency", "to settle", "state");
    WindowReads reads = new WindowReads(ledger);
    reads
        .statesFrom(Math.max(1, reads.latestClosed() - WINDOWS + 1))
        .forEach(
            (window, states) -> {
              WindowView view = new WindowView(window, states, reads);
              states.forEach(
                  (currency, state) -> {
                    view.shortfalls(currency).forEach(one -> ask(page, state, one));
                    if (state.state() == WindowState.FUNDING) {
                      funding.row(
                          Integer.toString(window),
                          currency,
                          view.toSettle(currency),
                          view.why(currency));
                    }
                  });
            });
    synchronized (refused) {
      refused.forEach(
          file ->
              page.task(
                  "A file of " + file.member() + " was refused",
                  file.refused() + ". For details see the notice in out/" + file.member() + '.',
                  ""));
    }
    new DisputeReads(ledger)
        .arbitrations().stream()
            .limit(DECISIONS_MAX)
            .forEach(state -> askForDecision(page, state.step()));
    CardBank program = new CardBank();
    banks.addTo(page, program.money(ledger), program.tables(ledger).nostros());
    return funding.rows().size() == 1 ? page : page.table("Members pay in", funding);
  }

  private static void ask(PageContent page, StateChange state, Shortfall one) {
    String currency = state.currency();
    String missing = Money.format(one.missing(), currency);
    page.task(
        one.member() + " is short by " + missing + ' ' + currency,
        "Window %d is %s: %s."
            .formatted(
                state.window(),
                state.state() == WindowState.HELD ? "held" : "being funded",
                one.text(currency)),
        "./tallystick cards pay-in %s %s %s --reference REFERENCE"
            .formatted(one.member(), currency, missing.replace(",", "")));
  }
}

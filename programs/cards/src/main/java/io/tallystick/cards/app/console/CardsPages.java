package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.ExpiredCredits;
import io.tallystick.cards.authorisation.routed.log.OwedReader;
import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.bank.PayOutPlan;
import io.tallystick.cards.settlement.payment.DuePayOuts;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.ProgramConsole;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;

/** The pages of card clearing for a browser. Not thread-safe. */
public final class CardsPages {
  private static final String TITLE = "Card clearing";

  private final Ledger ledger;
  private final InstantSource clock;
  private final Catalogue catalogue;
  private final CardBank bank;

  private final PayOutFolders orders;
  private final ClearingDay.Kept kept;
  private final AuthorisationCounts authorisations;
  private final ReferenceSearch references;
  private Tables tables;
  private NostroAccounts nostros;

  /**
   * Pages of a ledger.
   *
   * @param folder contains {@code out}, with members' results and the notices of refused files
   */
  public CardsPages(Ledger ledger, CardBank bank, Path folder, InstantSource clock) {
    this.ledger = ledger;
    this.bank = bank;
    this.clock = clock;
    this.catalogue = new Catalogue(ledger);

    this.orders = PayOutFolders.ofBank(folder.resolve("bank"));
    Path out = folder.resolve("out");
    PayOutPlan payOuts = new PayOutPlan(ledger, bank, new DuePayOuts(ledger));
    this.kept =
        new ClearingDay.Kept(
            out,
            new WindowLog(ledger),
            new FileLog(ledger, out),
            new OpenCases(ledger),
            payOuts,
            new OwedReader(ledger),
            new ExpiredCredits(ledger));
    this.authorisations = new AuthorisationCounts(ledger);
    this.references = new ReferenceSearch(ledger, ReferenceSearch.STEP_ROWS);
  }

  /** The pages with their actions and downloads. */
  public ProgramConsole console(ProgramCommands.Runner commands) {
    ProgramCommands inside = new ProgramCommands(Code::isOurs, ledger.snapshotFolder(), commands);
    EventReader events = EventReader.anyOf(CardEvents::read, BankEvents::read, ProgramEvents::read);
    List<ConsolePage> pages = all();
    return new ProgramConsole(TITLE, () -> pages, inside, new Downloads(kept.out()), events);
  }

  /** All pages, the one with open tasks first. */
  public List<ConsolePage> all() {
    ConsolePages<ClearingDay> pages = new ConsolePages<>(this::read);
    return List.of(
        pages.list("now", "Now", day -> new TodayPage(day, authorisations).read()),
        pages.both(Links.AUTHORISATIONS, "Authorisations", AuthorisationPages::new),
        pages.of(Links.CARDS, "", (day, at) -> new CardPage(day).read(at.id())),
        pages.both(Links.WINDOWS, "Windows", WindowPages::new),
        pages.both(Links.FILES, "Files", FilePages::new),
        pages.list(Links.REJECTS, "Rejects", day -> new FilePages(day).rejects()),
        pages.both(Links.DISPUTES, "Disputes", DisputePages::new),
        pages.both(Links.MEMBERS, "Members", MemberPages::new),
        pages.both(TreasuryPages.NAME, "Treasury", CardsPages::treasury),
        pages.list(RequestRemark.PAGE, "", CardsPages::requests),
        pages.of(Links.SALES, "", (day, at) -> new SalePage(day).read(at.id())),
        pages.of(
            Links.SEARCH,
            "",
            (day, at) -> new SearchPage(day, references).read(at.parameter("q"))));
  }

  static TreasuryPages treasury(ClearingDay day) {
    return new TreasuryPages(day.nostros(), day.clock(), Links.MEMBERS);
  }

  private static PageContent requests(ClearingDay day) {
    return PageContent.ofRequests("cards", day.clock(), new ClearingActions(day).remarks());
  }

  private PageContent read(Function<ClearingDay, PageContent> content) {
    if (catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).isEmpty()) {
      String remedy = "Load the members with cards table import.";
      return new PageContent(TITLE, new PageClock(clock.instant(), ZoneId.of("UTC")))
          .tasks(List.of(new Task(Tone.WARN, "No reference data is loaded", remedy)));
    }
    Tables latest = catalogue.asOf(Long.MAX_VALUE);
    if (!latest.equals(tables)) {

      nostros =
          new NostroAccounts(
              bank.money(ledger), bank.tables(ledger).withClock(clock), Money::scale, orders);
      tables = latest;
    }
    long newestNs = ledger.newestNs();
    kept.windows().readTo(newestNs);
    kept.files().readTo(newestNs);
    PageClock now = new PageClock(clock.instant(), tables.zone());
    return content.apply(new ClearingDay(ledger, newestNs, now, tables, nostros, kept));
  }
}

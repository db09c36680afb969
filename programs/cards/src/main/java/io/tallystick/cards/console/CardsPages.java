package io.tallystick.cards.console;

import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.bank.PayOutPlan;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.payment.DuePayOuts;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.table.Tables;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.program.cli.Money;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.ProgramConsole;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The pages of card clearing for a browser. Not thread-safe. */
public final class CardsPages {
  private static final String TITLE = "Card clearing";

  private final Ledger ledger;
  private final InstantSource clock;
  private final Catalogue catalogue;
  private final CardBank bank;
  private final Path out;
  private final Path orders;
  private final WindowLog windows;
  private final FileLog files;
  private final OpenCases cases;
  private final PayOutPlan payOuts;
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
    this.out = folder.resolve("out");
    this.orders = BankFolder.orders(folder.resolve("bank"));
    this.windows = new WindowLog(ledger);
    this.files = new FileLog(ledger, out);
    this.payOuts = new PayOutPlan(ledger, bank, new DuePayOuts(ledger));
    this.cases = new OpenCases(ledger);
    this.authorisations = new AuthorisationCounts(ledger);
    this.references = new ReferenceSearch(ledger, ReferenceSearch.STEP_ROWS);
  }

  /** The pages with their actions and downloads. */
  public ProgramConsole console(ProgramCommands.Runner commands) {
    return new ProgramConsole(
        TITLE,
        all(),
        new ProgramCommands(Code::isOurs, ledger.snapshotFolder(), commands),
        new Downloads(out));
  }

  /** All pages, the one with open tasks first. */
  public List<ConsolePage> all() {
    return List.of(
        page("now", "Now", (day, id) -> new TodayPage(day, authorisations).read()),
        page(
            Links.AUTHORISATIONS,
            "Authorisations",
            (day, id) ->
                id.isEmpty()
                    ? new AuthorisationPages(day).latest()
                    : new AuthorisationPages(day).one(id)),
        page(Links.CARDS, "", (day, id) -> new CardPage(day).read(id)),
        page(
            Links.WINDOWS,
            "Windows",
            (day, id) -> id.isEmpty() ? new WindowPages(day).all() : new WindowPages(day).one(id)),
        page(
            Links.FILES,
            "Files",
            (day, id) -> id.isEmpty() ? new FilePages(day).all() : new FilePages(day).one(id)),
        page(Links.REJECTS, "Rejects", (day, id) -> new FilePages(day).rejects()),
        page(
            Links.DISPUTES,
            "Disputes",
            (day, id) -> id.isEmpty() ? new DisputePages(day).all() : new SalePage(day).read(id)),
        page(
            Links.MEMBERS,
            "Members",
            (day, id) -> id.isEmpty() ? new MemberPages(day).all() : new MemberPages(day).one(id)),
        page(TreasuryPages.NAME, "Treasury", CardsPages::treasury),
        page(
            RequestRemark.PAGE,
            "",
            (day, id) ->
                PageContent.ofRequests("cards", day.clock(), new ClearingActions(day).remarks())),
        page(Links.SALES, "", (day, id) -> new SalePage(day).read(id)),
        new ConsolePage(
            Links.SEARCH,
            "",
            address -> read(day -> new SearchPage(day, references).read(address.parameter("q")))));
  }

  private static PageContent treasury(ClearingDay day, String id) {
    TreasuryPages pages = new TreasuryPages(day.nostros(), day.clock(), Links.MEMBERS);
    return id.isEmpty() ? pages.all() : pages.one(id);
  }

  private ConsolePage page(
      String name, String title, BiFunction<ClearingDay, String, PageContent> content) {
    return new ConsolePage(name, title, address -> read(day -> content.apply(day, address.id())));
  }

  private PageContent read(Function<ClearingDay, PageContent> content) {
    if (catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).isEmpty()) {
      return new PageContent(TITLE, new PageClock(clock.instant(), ZoneId.of("UTC")))
          .tasks(
              List.of(
                  new Task(
                      Tone.WARN,
                      "No reference data is loaded",
                      "Load the members with cards table import.")));
    }
    Tables latest = catalogue.asOf(Long.MAX_VALUE);
    if (!latest.equals(tables)) {

      nostros = new NostroAccounts(bank.money(ledger), bank.tables(ledger), Money::scale, orders);
      tables = latest;
    }
    long newestNs = ledger.newestNs();
    windows.readTo(newestNs);
    files.readTo(newestNs);
    PageClock now = new PageClock(clock.instant(), tables.zone());
    return content.apply(
        new ClearingDay(
            ledger, newestNs, now, tables, out, windows, files, cases, nostros, payOuts));
  }
}

package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.DeskPages;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.TradeViews;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.RequestRemark;
import java.util.List;
import java.util.function.Supplier;

/** The pages of a club, over a desk that is up to date. */
public final class ClubPages {
  private ClubPages() {}

  /**
   * All pages of the desk, the one with open tasks first.
   *
   * @param read catches up with the ledger
   */
  public static List<ConsolePage> all(Supplier<ClubDay> read) {
    ConsolePages<ClubDay> pages = new ConsolePages<>(content -> content.apply(read.get()));
    return List.of(
        pages.list("now", "Now", day -> new TodayPage(day).read()),
        pages.list(Links.FUNDING, "Funding", day -> new FundingPages(day).all()),
        pages.of(Links.TRADES, "Trades", ClubPages::trades),
        pages.list(Links.WAITING, "Waiting", day -> new TradeTables(day).waitingPage()),
        pages.list(Links.UNMATCHED, "Unmatched", day -> new TradeTables(day).unmatchedPage()),
        pages.both(Links.BANKS, "Banks", BankPages::new),
        pages.list(Links.DEFAULTS, "Defaults", day -> new DefaultsPage(day).read()),
        pages.both(TreasuryPages.NAME, "Treasury", DeskPages::treasury),
        pages.list(RequestRemark.PAGE, "", ClubPages::requests),
        pages.of(
            "search",
            "",
            (day, at) -> DeskPages.search(day, at.parameter("q"), new BankPages(day)::table)));
  }

  private static PageContent trades(ClubDay day, Address address) {
    return address.id().isEmpty()
        ? new TradeViews(day).listPage(address.parameter("date"))
        : new TradePage(day).read(address.id());
  }

  private static PageContent requests(ClubDay day) {
    return PageContent.ofRequests("fx", day.clock(), new ClubActions(day).remarks());
  }
}

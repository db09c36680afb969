package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.console.DeskPages;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.TradeViews;
import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Table;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The pages of a bank's own desk. Each has the name of a club's page, so links hold for both. */
public final class OwnPages {
  private OwnPages() {}

  /**
   * All pages, the one of the day first.
   *
   * @param read catches up with the ledger
   */
  public static List<ConsolePage> all(Supplier<OwnDay> read) {
    ConsolePages<OwnDay> pages = new ConsolePages<>(content -> content.apply(read.get()));
    return List.of(
        pages.of("now", "Now", OwnPages::now),
        pages.of(Links.TRADES, "Trades", OwnPages::trades),
        pages.both(Links.BANKS, "Counterparties", CounterpartyPages::new),
        pages.both(TreasuryPages.NAME, "Treasury", DeskPages::treasury),
        pages.list(RequestRemark.PAGE, "", OwnPages::requests),
        pages.of(
            "search",
            "",
            (own, at) ->
                DeskPages.search(own, at.parameter("q"), new CounterpartyPages(own)::table)));
  }

  private static PageContent now(OwnDay own, Address address) {
    OwnTasks tasks = new OwnTasks(own);
    Table<BilateralTask> exceptions = tasks.table();
    OwnTables tables = new OwnTables(own, any -> true);
    return new PageContent("Now", own.clock())
        .subtitle("The day of " + own.bank().id() + " with its counterparties.")
        .row(DayFigures.of(own))
        .row(tables.cash())
        .aboveRequests()
        .rowIfAny(exceptions)
        .aboveTasks()
        .tasks(new DeskActions(own).ofApprovedRequests())
        .allTasks(tasks.all(exceptions.selected(address)), own.ledger().approvalPolicy())
        .row(tables.unconfirmed())
        .row(tables.nets())
        .row(OwnTables.exposure(tables.risks()), tables.overdue(tables.overdueReceipts()));
  }

  private static PageContent requests(OwnDay own) {
    List<WaitingRow> waiting = own.ledger().awaitingApproval();
    List<RequestRemark> remarks = new ArrayList<>(own.nostros().withdrawnOrders(waiting));
    for (WaitingRow row : waiting) {
      if (EventReader.tolerant(FxEvents::read).read(row).orElse(null)
          instanceof RunEvent.Approved run) {
        String text = "Cut-off: %s.".formatted(own.clock().due(run.cutOff()));
        remarks.add(new RequestRemark(row, RequestRemark.Kind.EFFECT, text));
      }
    }
    return PageContent.ofRequests("fx", own.clock(), remarks);
  }

  private static PageContent trades(OwnDay own, Address address) {
    return address.id().isEmpty()
        ? new TradeViews(own).listPage(address.parameter("date"))
        : trade(own, address.id());
  }

  private static PageContent trade(OwnDay own, String label) {
    TradeView view = own.find(label).orElseThrow(() -> ConsolePage.notFound("trade " + label));
    Trade trade = view.trade();
    boolean isOurs = own.desk().timetable().isOurs(trade);
    Cell paid = own.money(trade.paidAmount(), trade.paidCurrency());
    Cell received = own.money(trade.receivedAmount(), trade.receivedCurrency());
    Optional<FixingName> fixing =
        (isOurs ? Optional.of(view.id()) : view.match())
            .flatMap(
                side -> own.desk().settlements().trades().fixingsOf(side).stream().findFirst());
    return new PageContent(trade.label(), own.clock())
        .state(new TradeViews(own).badge(view.state()))
        .subtitle(
            (isOurs ? "Our trade with " + trade.counterparty() : trade.party() + "'s confirmation")
                + '.')
        .tasks(new OwnTasks(own).ofTrade(trade))
        .row(
            Facts.tiles()
                .add("We pay", isOurs ? paid : received)
                .add("We receive", isOurs ? received : paid)
                .add("Booked as", Cell.text(fixing.map(FixingName::toString).orElse("None open"))))
        .row(TradeViews.terms(trade), new TradeViews(own).history(view));
  }
}

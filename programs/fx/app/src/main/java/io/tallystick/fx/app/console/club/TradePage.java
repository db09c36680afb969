package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.TradeViews;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.Treasury;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** One side of a trade: its state and the reason for it, its terms, and both legs. */
final class TradePage {
  private record Leg(String payer, String payee, Cell amount, Optional<Settled> transfer) {}

  private final ClubDay day;

  TradePage(ClubDay day) {
    this.day = day;
  }

  PageContent read(String label) {
    TradeView view = day.find(label).orElseThrow(() -> ConsolePage.notFound("trade " + label));
    Trade trade = view.trade();
    Optional<Waiting> waiting =
        view.state() == TradeState.MATCHED
            ? day.waiting().stream()
                .filter(one -> one.trade().equals(view.id()) || one.match().equals(view.id()))
                .findFirst()
            : Optional.empty();
    PageContent page =
        new PageContent(trade.label(), day.clock())
            .state(
                waiting.isPresent()
                    ? Cell.badge("waiting", Tone.WARN)
                    : new TradeViews(day).badge(view.state()))
            .subtitle(waiting.isPresent() ? "" : sentence(view))
            .tasks(
                waiting.map(one -> new DeskTasks(day).addCancellation(held(one), view)).stream()
                    .toList());
    if (view.state() == TradeState.ALLEGED) {
      addUnmatched(page, view);
    }
    return page.row(legs(view)).row(TradeViews.terms(trade), new TradeViews(day).history(view));
  }

  private String sentence(TradeView view) {
    LocalDate date = view.trade().terms().valueDate();
    return switch (view.state()) {
      case ALLEGED -> "No money has moved.";
      case MATCHED ->
          day.desk().openDays().contains(date)
              ? "It passes the risk tests, and is due in the next settlement run."
              : "It can settle while value date " + date + " is open.";
      case SETTLED -> "Both legs settled together.";
      case CANCELLED -> "It was cancelled. No money has moved.";
      case FAILED -> "It had not settled when its value date closed. No money has moved.";
      case EXPIRED -> "It had no match at the cut-off. No money has moved.";
    };
  }

  private Task held(Waiting one) {
    Cell missing = new TradeTables(day).missing(one);
    String test = one.reason().replace('_', ' ');
    String why =
        missing.text().isEmpty()
            ? "It cannot be tested: " + test + '.'
            : "After this trade %s would fail the test \"%s\": %s is missing."
                .formatted(one.bank(), test, missing.phrase());
    return new Task(Tone.WARN, "It waits for " + one.bank(), why).see(Links.bank(one.bank()));
  }

  private void addUnmatched(PageContent page, TradeView view) {
    TradeBook book = day.desk().book();
    Trade trade = view.trade();
    TradeTables texts = new TradeTables(day);
    List<NearMiss> misses =
        book.nearMisses(trade.party()).stream()
            .filter(miss -> miss.ours().equals(view.id()))
            .toList();
    String why =
        misses.isEmpty()
            ? TradeTables.cause(view)
            : "It nearly matches "
                + misses.get(0).theirs()
                + ". "
                + texts.differences(misses.get(0));
    Task task = new Task(Tone.WARN, "It has no match", why + '.');
    DeskTasks steps = new DeskTasks(day);
    steps.addCorrections(task, trade);
    page.tasks(List.of(steps.addCancellation(task, view)))
        .rowIfAny(
            new Table<>("likely", "Likely counterparts", misses)
                .text("Trade", miss -> Links.trade(book.get(miss.theirs()).trade()))
                .text("Difference", miss -> Cell.text(texts.differences(miss))));
  }

  private Table<Leg> legs(TradeView view) {
    Trade trade = view.trade();
    boolean isSettled = view.state() == TradeState.SETTLED;
    Optional<TradeId> own = Optional.of(view.id());
    List<Leg> legs =
        List.of(
            new Leg(
                trade.party(),
                trade.counterparty(),
                day.money(trade.paidAmount(), trade.paidCurrency()),
                isSettled ? own.flatMap(id -> leg(id, trade.paidCurrency())) : Optional.empty()),
            new Leg(
                trade.counterparty(),
                trade.party(),
                day.money(view.receives(), trade.receivedCurrency()),
                isSettled
                    ? view.match().flatMap(id -> leg(id, trade.receivedCurrency()))
                    : Optional.empty()));
    Cell state = isSettled ? Cell.badge("paid", Tone.GOOD) : Cell.badge("not paid", Tone.PLAIN);
    return new Table<>("legs", "Legs", legs)
        .text("Payer", leg -> Links.bank(leg.payer()))
        .text("Payee", leg -> Links.bank(leg.payee()))
        .text(
            "Transfer",
            leg ->
                leg.transfer()
                    .map(one -> Cell.text(one.id().toReference()).to(Address.of(one.id())))
                    .orElse(Cell.text(isSettled ? "" : "None")))
        .number("Amount", Leg::amount)
        .state("State", leg -> state);
  }

  private Optional<Settled> leg(TradeId payer, String currency) {
    Ids ids = new Ids();
    return new Treasury(day.ledger()).find(attempt -> ids.leg(payer, currency, attempt));
  }
}

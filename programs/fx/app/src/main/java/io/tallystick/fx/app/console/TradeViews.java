package io.tallystick.fx.app.console;

import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.event.trade.TradeEnded;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.report.ChangeText;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.Settled;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The lists and facts of trades that every desk shows. */
public final class TradeViews {
  private final DeskDay day;

  public TradeViews(DeskDay day) {
    this.day = day;
  }

  public static List<TradeView> newestFirst(TradeBook book) {
    List<TradeView> all = new ArrayList<>(book.trades().toList());
    Collections.reverse(all);
    return all;
  }

  /**
   * The trades in memory, or those of one value date.
   *
   * @param date empty for all
   */
  public PageContent listPage(String date) {
    if (!date.isEmpty()) {
      LocalDate valueDate = parse(date);
      List<TradeView> trades = newestFirst(day.desk().bookOf(valueDate));
      trades.removeIf(view -> !view.trade().terms().valueDate().equals(valueDate));
      return new PageContent("Trades of " + valueDate, day.clock())
          .row(trades("Each side of a trade", trades));
    }
    List<TradeView> trades = newestFirst(day.desk().book());
    long older = day.desk().captured() - trades.size();
    String note = "Without " + Cell.counted(older, "trade") + " of the earlier value dates below.";
    List<LocalDate> past =
        day.desk().pastDays().stream().sorted(Comparator.reverseOrder()).toList();
    return new PageContent("Trades", day.clock())
        .row(trades("Each side of a trade", trades).note(older == 0 ? "" : note))
        .rowIfAny(
            new Table<>("dates", "Earlier value dates", past).text("Value date", Links::valueDate));
  }

  private static LocalDate parse(String date) {
    try {
      return LocalDate.parse(date);
    } catch (DateTimeException e) {
      throw ConsolePage.notFound("value date " + date);
    }
  }

  public Table<TradeView> trades(String title, List<TradeView> trades) {
    return new Table<>("trades", title, trades)
        .text("Trade", view -> Links.trade(view.trade()))
        .text("With", view -> Links.bank(view.trade().counterparty()))
        .text("Pair", view -> Cell.text(view.trade().terms().pair()))
        .text("Value date", view -> Links.valueDate(view.trade().terms().valueDate()))
        .number("Receives", view -> day.money(view.receives(), view.trade().receivedCurrency()))
        .number("Pays", view -> day.money(view.trade().paidAmount(), view.trade().paidCurrency()))
        .state("State", view -> badge(view.state()))
        .orElse("No trade was captured.");
  }

  public Cell badge(TradeState state) {

    return switch (state) {
      case ALLEGED -> Cell.badge("un" + day.matchedWord(), Tone.WARN);
      case MATCHED -> Cell.badge(day.matchedWord(), Tone.INFO);
      case SETTLED -> Cell.badge(state.name(), Tone.GOOD);
      case FAILED -> Cell.badge(state.name(), Tone.BAD);
      case CANCELLED, EXPIRED -> Cell.badge(state.name(), Tone.PLAIN);
    };
  }

  public static Facts terms(Trade trade) {
    Terms terms = trade.terms();
    return Facts.list("Terms")
        .add("Bank", Links.bank(trade.party()))
        .add("Counterparty", Links.bank(trade.counterparty()))
        .add("Side", Cell.text(Cell.words(trade.side().name()) + ' ' + terms.pair()))
        .add("Rate", Cell.text(terms.rate().toPlainString()))
        .add("Trade date", Cell.text(terms.tradeDate()))
        .add("Value date", Links.valueDate(terms.valueDate()))
        .add("UTI", Cell.text(trade.references().uti()))
        .add("Broker's reference", Cell.text(trade.references().brokerReference()));
  }

  public Facts history(TradeView view) {
    Ids ids = new Ids();
    return Facts.list("History")
        .add("Captured", event(day.ledger().find(ids.trade(view.id()))))
        .add("Match", view.match().map(Links::trade).orElse(Cell.EMPTY))
        .add("Replaces", view.trade().replaces().map(Links::trade).orElse(Cell.EMPTY))
        .add("Change", Cell.text(ChangeText.of(view)))
        .add("Replacement", view.change().replacement().map(Links::trade).orElse(Cell.EMPTY))
        .add(
            Cell.words(view.state().name()),
            view.state().isEnd() ? event(day.ledger().find(TradeEnded.id(view.id()))) : Cell.EMPTY);
  }

  private Cell event(Optional<Settled> transfer) {
    return transfer
        .map(one -> day.clock().at(one.time()).to(Address.of(one.id())))
        .orElse(Cell.EMPTY);
  }
}

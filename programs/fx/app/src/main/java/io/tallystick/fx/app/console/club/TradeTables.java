package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.report.ChangeText;
import io.tallystick.fx.trades.report.NearMissList;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lists of trades: those that wait, and the unmatched beside their likely counterparts. */
final class TradeTables {
  /** Trades that one test of one bank holds. */
  private record Cause(String bank, String test, String currency) {}

  private final ClubDay day;

  TradeTables(ClubDay day) {
    this.day = day;
  }

  PageContent waitingPage() {
    return new PageContent("Waiting", day.clock())
        .subtitle(
            "Matched trades of open value dates, each with the first test that it would fail.")
        .rowIfAny(causes())
        .row(waiting(day.waiting()));
  }

  Table<?> causes() {
    Map<Cause, List<Waiting>> causes = new LinkedHashMap<>();
    for (Waiting one : day.waiting()) {
      Cause cause = new Cause(one.bank(), one.reason(), one.currency());
      causes.computeIfAbsent(cause, any -> new ArrayList<>()).add(one);
    }
    return new Table<>("causes", "Why trades wait", causes.keySet())
        .text("Waits for", cause -> Links.bank(cause.bank()))
        .number(
            "Trades",
            cause ->
                Cell.count(causes.get(cause).size())
                    .to(Address.of(Links.WAITING, "waiting.q", cause.bank())))
        .number("Missing for the next trade", cause -> leastMissing(causes.get(cause)))
        .state("Test", cause -> Cell.badge(cause.test(), Tone.WARN));
  }

  /** The smallest amount that would let one of the trades pass its test. */
  Cell leastMissing(List<Waiting> ofOneTest) {
    return ofOneTest.stream()
        .min(Comparator.comparingLong(Waiting::missing))
        .map(this::missing)
        .orElse(Cell.EMPTY);
  }

  Cell missing(Waiting one) {
    return one.missing() == 0
        ? Cell.EMPTY
        : day.ofTest(one.reason(), one.missing(), one.currency());
  }

  Table<Waiting> waiting(List<Waiting> waiting) {
    return new Table<>("waiting", "Trades that wait", waiting)
        .text("Trade", one -> Links.trade(heldSide(one)))
        .text("Waits for", one -> Links.bank(one.bank()))
        .number(
            "It pays", one -> day.money(heldSide(one).paidAmount(), heldSide(one).paidCurrency()))
        .number(
            "It receives",
            one ->
                day.money(
                    day.desk().book().get(heldSide(one).id()).receives(),
                    heldSide(one).receivedCurrency()))
        .number("Missing", this::missing)
        .state("Test", one -> Cell.badge(one.reason(), Tone.WARN))
        .orElse("No trade waits.");
  }

  private Trade heldSide(Waiting one) {
    return day.desk()
        .book()
        .find(one.trade().bank().equals(one.bank()) ? one.trade() : one.match())
        .orElseThrow();
  }

  PageContent unmatchedPage() {
    return new PageContent("Unmatched", day.clock())
        .subtitle("A likely counterpart differs in one field, or has the same UTI.")
        .row(unmatched(trade -> true));
  }

  Table<?> unmatched(Predicate<Trade> isWanted) {
    TradeBook book = day.desk().book();
    List<Trade> trades = book.trades(TradeState.ALLEGED).filter(isWanted).toList();
    Map<TradeId, NearMiss> likely = new HashMap<>();
    trades.stream()
        .map(Trade::party)
        .distinct()
        .forEach(bank -> book.nearMisses(bank).forEach(one -> likely.putIfAbsent(one.ours(), one)));
    Function<Trade, Optional<NearMiss>> miss = trade -> Optional.ofNullable(likely.get(trade.id()));
    return new Table<>("unmatched", "Unmatched trades", trades)
        .text("Trade", this::summarised)
        .text("Likely counterpart", one -> counterpart(miss.apply(one)))
        .text("Difference", one -> difference(book.get(one.id()), miss.apply(one)))
        .text(
            "Expires",
            one -> day.clock().deadline(day.rules().matching().on(one.terms().valueDate())))
        .state("State", one -> state(book.get(one.id()), miss.apply(one)))
        .orElse("Every trade has its match.");
  }

  private Cell counterpart(Optional<NearMiss> likely) {
    return likely
        .map(miss -> summarised(day.desk().book().get(miss.theirs()).trade()))
        .orElse(Cell.EMPTY);
  }

  private Cell summarised(Trade trade) {
    Terms terms = trade.terms();
    String side = trade.side() == Side.BUY ? "Buys " : "Sells ";
    String amount = day.named(terms.baseAmount(), terms.pair().base());
    return Links.trade(trade).over(side + amount + " at " + terms.rate().toPlainString());
  }

  String differences(NearMiss miss) {
    String text = new NearMissList(day.desk().book(), day.rules().scales()).differences(miss);
    return Character.toUpperCase(text.charAt(0)) + text.substring(1).replace('_', ' ');
  }

  private Cell difference(TradeView view, Optional<NearMiss> likely) {
    return Cell.text(likely.map(this::differences).orElseGet(() -> cause(view)));
  }

  /** Why a trade without a near miss has no match. */
  static String cause(TradeView view) {
    if (!view.ambiguous().isEmpty()) {
      return Cell.counted(view.ambiguous().size(), "trade")
          + " of "
          + view.trade().counterparty()
          + " would match it";
    }
    String change = ChangeText.of(view);
    return change.isEmpty() ? view.trade().counterparty() + " has not captured it" : change;
  }

  private static Cell state(TradeView view, Optional<NearMiss> likely) {
    if (!view.ambiguous().isEmpty()) {
      return Cell.badge("ambiguous", Tone.WARN);
    }
    return likely.isPresent()
        ? Cell.badge("near miss", Tone.WARN)
        : Cell.badge("one side", Tone.PLAIN);
  }
}

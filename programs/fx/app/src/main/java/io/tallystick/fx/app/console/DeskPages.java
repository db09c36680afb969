package io.tallystick.fx.app.console;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.SearchText;
import io.tallystick.program.console.Table;
import java.util.List;
import java.util.function.Function;

/** The pages that every desk has. */
public final class DeskPages {
  private DeskPages() {}

  public static TreasuryPages treasury(DeskDay day) {
    return new TreasuryPages(day.nostros(), day.clock(), Links.BANKS);
  }

  public static PageContent search(
      DeskDay day, String query, Function<List<Member>, Table<?>> bankTable) {
    String hint =
        "Search for a bank, a trade such as ALPHA/17, a UTI, a broker's reference, a payment order's reference or an open item's id.";
    PageContent page = new PageContent(SearchText.title(query), day.clock());
    if (query.isEmpty()) {
      return page.subtitle(hint);
    }
    SearchText text = new SearchText(query);
    List<TradeView> trades =
        TradeViews.newestFirst(day.desk().book()).stream()
            .filter(view -> isIn(text, view.trade()))
            .toList();
    List<Member> banks =
        day.banks().stream().filter(one -> text.isIn(one.id(), one.name(), one.bic())).toList();
    return page.results(
        hint,
        bankTable.apply(banks),
        new TradeViews(day)
            .trades("Trades", trades.isEmpty() ? day.find(query).stream().toList() : trades),
        treasury(day).findOrders(text),
        treasury(day).findItems(text));
  }

  private static boolean isIn(SearchText text, Trade trade) {
    return text.isIn(trade.label(), trade.references().uti(), trade.references().brokerReference());
  }
}

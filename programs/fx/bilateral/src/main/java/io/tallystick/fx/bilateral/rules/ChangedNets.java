package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.FixedTrades;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the trades of nets, for {@link Rebookings}. */
record ChangedNets(FixingRules fixings, Scales scales) {
  /** The minor units that we pay in a currency for each trade that a net includes. */
  List<Long> paidIn(Fixing net, String currency) {
    return fixings.book().trades().of(net.name()).stream()
        .filter(line -> line.sign() > 0 && line.covers(currency))
        .map(line -> fixings.version(line.trade()).trade())
        .filter(ours -> ours.paidCurrency().equals(currency))
        .map(Trade::paidAmount)
        .toList();
  }

  /**
   * Our leg of each trade that has changed since its net was paid, as far as it has not come back.
   */
  Stream<Amount> unreturnedIn(Fixing net) {
    return fixings.book().trades().of(net.name()).stream()
        .filter(line -> line.sign() > 0)
        .flatMap(line -> unreturned(line).stream());
  }

  private Optional<Amount> unreturned(FixedTrades.Line fixed) {
    BilateralBook book = fixings.book();
    TradeView view = fixings.version(fixed.trade());
    String currency = view.trade().paidCurrency();
    if (!fixed.covers(currency)
        || (view.state() != TradeState.CANCELLED && fixings.dispute(view).isEmpty())) {
      return Optional.empty();
    }
    Amount paid = new Amount(currency, view.trade().paidAmount(), scales.of(currency));
    if (book.trades().count(view.id(), currency) > 0) {
      return Optional.of(paid);
    }
    // The net that took the trade out owes us at most its open receivable.
    return book.trades()
        .history(view.id())
        .filter(line -> line.sign() < 0 && line.covers(currency))
        .flatMap(line -> book.get(line.fixing()).leg(currency).stream())
        .filter(leg -> leg.open().minor() > 0 && !leg.isClaim())
        .map(leg -> paid.sized(Math.min(paid.size(), leg.open().size())))
        .findFirst();
  }
}
